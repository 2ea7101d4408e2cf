import type { Message, NodeId } from '@synod/roles';
import { quorumSystem } from '@synod/roles/internal';
import type { NodeContext } from './context.js';

/** The callbacks of a quorum probe. */
interface ProbeCallbacks {
  /** Called if no value had been chosen when the probe started. */
  readonly onNoneChosen: () => void;
  /** Called at most once, if an acceptor has voted or does not reply. Only a learner can then determine whether a value was chosen. */
  readonly onUndetermined: () => void;
}

/**
 * Establishes that no value was chosen, without a WAL write on any node. After the client's query has arrived, a quorum
 * of acceptors must confirm that they have not voted.
 */
export interface QuorumProbes {
  /** Probes until a quorum of acceptors confirms that it has not voted. Returns a function that cancels the probe. */
  readonly startProbe: (instance: string, callbacks: ProbeCallbacks) => () => void;
  /** Handles a probe or a reply from another node. Returns false for any other message. */
  readonly handleProbeMessage: (from: NodeId, name: string, message: Message) => boolean;
}

/** After this many unanswered probes, an acceptor counts as down. */
const maxUnansweredProbes = 3;

/**
 * Probes use the pseudo-instance `NAME?NUMBER`. A probe is an `ask` message. An acceptor replies `nothing` if it has
 * not voted, and `finish` if it has. No real instance can have such a name, so older nodes ignore these messages. The
 * number distinguishes replies to the current probe from stale replies to an earlier one.
 *
 * @param hasVoted whether this node has voted in an instance, or undefined if it is not an acceptor
 */
export function createQuorumProbes(
  { cluster, transport, timers, random }: NodeContext,
  hasVoted: (instance: string) => boolean | undefined,
): QuorumProbes {
  const { acceptors, timing } = cluster;
  const quorums = quorumSystem(cluster.quorums, acceptors);
  const active = new Map<string, (from: NodeId, type: Message['type']) => void>();
  let probeNumber = Math.floor(random() * 2 ** 48);
  return {
    startProbe(instance, { onNoneChosen, onUndetermined }) {
      probeNumber += 1;
      const name = `${instance}?${probeNumber}`;
      const unvoted = new Set<NodeId>();
      let attempts = 0;
      let isUndetermined = false;
      let cancel: (() => void) | undefined;
      const markUndetermined = (): void => {
        if (!isUndetermined) onUndetermined();
        isUndetermined = true;
      };
      const sendProbes = (): void => {
        if (attempts === maxUnansweredProbes) markUndetermined();
        for (const to of acceptors) {
          if (!unvoted.has(to)) transport.send(to, { instance: name, message: { type: 'ask' } });
        }
        // Back off exponentially: an acceptor that replies slowly is overloaded.
        cancel = timers.after(timing.retry * 2 ** attempts, sendProbes);
        attempts = Math.min(attempts + 1, 10);
      };
      const stopProbe = (): void => {
        active.delete(name);
        cancel?.();
      };
      active.set(name, (from, type) => {
        if (type === 'finish') markUndetermined();
        if (type !== 'nothing' || !quorums.isQuorum(unvoted.add(from))) return;
        stopProbe();
        onNoneChosen();
      });
      sendProbes();
      return stopProbe;
    },
    handleProbeMessage(from, name, { type }) {
      const [instance = '', rest] = name.split('?');
      if (rest === undefined) return false;
      const voted = type === 'ask' ? hasVoted(instance) : undefined;
      if (type !== 'ask') active.get(name)?.(from, type);
      else if (voted !== undefined) {
        transport.send(from, {
          instance: name,
          message: voted ? { type: 'finish' } : { type: 'nothing', bal: 0 },
        });
      }
      return true;
    },
  };
}
