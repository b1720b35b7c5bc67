create table slowly_made (id int);
select pg_sleep(1.5);
