CREATE ROLE couriers LOGIN PASSWORD 'couriers';
CREATE DATABASE couriers OWNER couriers;
