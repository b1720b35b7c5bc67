package io.highwater.broker.benchmarks.failover;

import java.io.IOException;

/// A fault that can be injected into a node and ended again.
public enum NodeFault {
    /// SIGKILL: the process dies and its sockets close.
    KILL {
        @Override
        public void strike(Cluster cluster, int node) {
            cluster.kill(node);
        }

        @Override
        public void end(Cluster cluster, int node) throws IOException, InterruptedException {
            cluster.start(node);
        }
    },

    /// SIGSTOP: the process hangs, its connections stay open.
    PAUSE {
        @Override
        public void strike(Cluster cluster, int node) throws IOException, InterruptedException {
            signal("STOP", cluster.pid(node));
        }

        @Override
        public void end(Cluster cluster, int node) throws IOException, InterruptedException {
            signal("CONT", cluster.pid(node));
        }
    },

    /// Network partition: the process keeps running, but its traffic is blocked.
    CUT_OFF {
        @Override
        public void strike(Cluster cluster, int node) {
            links(cluster).cutOff(node);
        }

        @Override
        public void end(Cluster cluster, int node) {
            links(cluster).heal(node);
        }
    };

    public abstract void strike(Cluster cluster, int node) throws IOException, InterruptedException;

    public abstract void end(Cluster cluster, int node) throws IOException, InterruptedException;

    private static void signal(String name, long pid) throws IOException, InterruptedException {
        int exit = new ProcessBuilder("kill", "-" + name, Long.toString(pid))
                .inheritIO()
                .start()
                .waitFor();
        if (exit != 0) {
            throw new IOException("kill -%s %s ended with %s".formatted(name, pid, exit));
        }
    }

    private static Links links(Cluster cluster) {
        if (cluster instanceof HighwaterCluster highwater) {
            return highwater.links();
        }
        throw new IllegalArgumentException(cluster.name() + " has no network of its own here that could be cut");
    }
}
