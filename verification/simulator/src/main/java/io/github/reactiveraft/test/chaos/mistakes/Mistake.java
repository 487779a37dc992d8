package io.github.reactiveraft.test.chaos.mistakes;

/** What an operator does to a cluster, by mistake or in an emergency. */
public enum Mistake {
    /** A member starts with an empty disk. */
    WIPE_MEMBER,
    /** A majority of the voters, or all of them, start with empty disks. */
    WIPE_MAJORITY,
    /** An initial member is wiped while the cluster is bootstrapped. */
    WIPE_IN_BOOTSTRAP,
    /** A member runs with an empty disk for a while, and then gets its own back. */
    UNMOUNTED_DISK,
    /** A node starts as the only initial member, with another list of them, or as one that joins. */
    WRONG_SETTINGS,
    /** A wiped member bootstraps alone and takes commands, and then starts with the right settings. */
    BOOTSTRAP_ALONE,
    /** Other nodes bootstrap a cluster of the same name. */
    SECOND_CLUSTER,
    /** A cluster is told to add a node that has the data of another one. */
    ADD_STRANGER,
    /** One member is restored from a backup while the others go on. */
    RESTORE_ONE,
    /** The whole cluster is restored from a backup. */
    RESTORE_ALL,
    /** A member is made the only voter by force, whether or not the majority is lost. */
    FORCED_RECOVERY,
    /** A crash, a partition, a wipe or another change hits one step of a change of the members. */
    FAULT_IN_CHANGE,
    /** A cluster that was held at feature level 0 gets its id. */
    FEATURE_SWITCH,
    /** All nodes restart with a state machine of the next command version. */
    VERSION_SWITCH
}
