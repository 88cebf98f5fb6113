package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.StateMachine;

/**
 * The identity and collaborators of one cluster node.
 *
 * @param settings the cluster's settings.
 * @param nodeId the node's ID, from 0.
 * @param storage the node's persistent state.
 * @param stateMachine the state machine that executes commands.
 * @param output the sink for messages and responses.
 * @param seed the seed that, with the node ID, randomizes the election timeout. It must differ at each start.
 */
public record ClusterNode(
        ClusterSettings settings,
        int nodeId,
        LogStorage storage,
        StateMachine stateMachine,
        ClusterNodeOutput output,
        long seed) {}
