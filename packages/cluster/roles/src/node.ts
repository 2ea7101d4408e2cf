import { type AcceptorState, acceptor } from './acceptor.js';
import type { Cluster } from './cluster.js';
import { type LearnerState, learner } from './learner.js';
import type { NodeId } from './message.js';
import { proposer } from './proposer/proposer.js';
import type { ProposerState } from './proposer/state.js';
import type { Effect, Input, Role, Step } from './role.js';

export interface NodeState {
  readonly acceptor?: AcceptorState;
  readonly proposer?: ProposerState;
  readonly learner?: LearnerState;
}

/** Combines all roles of a node into one state machine. */
export function node(id: NodeId, cluster: Cluster): Role<NodeState> {
  const roles = {
    ...(cluster.acceptors.includes(id) ? { acceptor: acceptor(id, cluster) } : {}),
    ...(cluster.proposers.includes(id) ? { proposer: proposer(id, cluster) } : {}),
    ...(cluster.learners.includes(id) ? { learner: learner(id, cluster) } : {}),
  };
  return {
    initial: mapRoles(roles, ({ initial }) => initial),
    restore: (state, record) => mapRoles(roles, (role, name) => role.restore(state[name] as never, record)),
    step: (state, input) => step(roles, state, input),
  };
}

interface Roles {
  readonly acceptor?: Role<AcceptorState>;
  readonly proposer?: Role<ProposerState>;
  readonly learner?: Role<LearnerState>;
}

function step(roles: Roles, state: NodeState, input: Input): Step<NodeState> {
  const effects: Effect[] = [];
  const next = mapRoles(roles, (role, name) => {
    const result = (role as Role<unknown>).step(state[name], input);
    effects.push(...result.effects);
    return result.state;
  });
  const notified = notifyLocalRoles(roles, next, effects);
  return { state: notified.state, effects: [...effects, ...notified.effects] };
}

/** Notifies the node's proposer when its learner learns the chosen value, and its learner when its proposer proposes. */
function notifyLocalRoles(roles: Roles, state: NodeState, effects: readonly Effect[]): Step<NodeState> {
  for (const effect of effects) {
    if (effect.type === 'learned' && state.proposer !== undefined && roles.proposer !== undefined) {
      const input = { type: 'decided', val: effect.val, chance: 0 } as const;
      const notified = roles.proposer.step(state.proposer, input);
      return { state: { ...state, proposer: notified.state }, effects: notified.effects };
    }
    const isProposal = effect.type === 'action' && effect.action === 'Phase2a';
    if (isProposal && state.learner !== undefined && roles.learner !== undefined) {
      const input = { type: 'propose', value: effect.params.v, chance: 0 } as const;
      const notified = roles.learner.step(state.learner, input);
      return { state: { ...state, learner: notified.state }, effects: notified.effects };
    }
  }
  return { state, effects: [] };
}

function mapRoles(roles: Roles, map: (role: Role<never>, name: keyof NodeState) => unknown): NodeState {
  const entries = Object.entries(roles).map(([name, role]) => [
    name,
    map(role as Role<never>, name as keyof NodeState),
  ]);
  return Object.fromEntries(entries) as NodeState;
}
