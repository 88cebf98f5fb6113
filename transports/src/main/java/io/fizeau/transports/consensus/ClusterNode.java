package io.fizeau.transports.consensus;

/**
 * The identity and collaborators of one cluster node.
 *
 * @param settings the cluster's settings.
 * @param self the node's ID, from 0.
 * @param storage its persistent state.
 * @param stateMachine the state machine that executes commands.
 * @param output the sink for messages and replies.
 * @param seed the seed that, with the node ID, randomizes the election timeout. It must differ at each start.
 */
public record ClusterNode(
        ClusterSettings settings,
        int self,
        LogStorage storage,
        StateMachine stateMachine,
        ClusterNodeOutput output,
        long seed) {}
