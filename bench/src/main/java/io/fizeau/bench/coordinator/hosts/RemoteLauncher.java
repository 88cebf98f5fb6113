package io.fizeau.bench.coordinator.hosts;

/** The command that runs scripts on a remote host. */
enum RemoteLauncher {
    /** ssh, for a host that the user can log in to. */
    SSH,
    /** srun, for a node in the same Slurm job as this host. */
    SRUN
}
