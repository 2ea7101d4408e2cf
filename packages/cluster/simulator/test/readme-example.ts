import { clusterOf } from '@synod/roles';
import {
  allFaults,
  type Protocol,
  productionProtocol,
  readSchedule,
  replay,
  scheduleText,
  shrinkSchedule,
  simulate,
  traceOf,
} from '@synod/simulator';

const options = { cluster: clusterOf(['a1', 'a2', 'a3']), values: ['A', 'B'], faults: allFaults };

/** One deterministic run. */
const run = simulate(17, options);
export const learned: readonly string[] = run.learned.map(({ val }) => val);
export const trace: readonly string[] = traceOf(run);

/** A seeded bug: acceptors lose their promises on restart. */
const buggyProtocol: Protocol = {
  ...productionProtocol,
  node(id, cluster) {
    const role = productionProtocol.node(id, cluster);
    return { ...role, restore: (state, r) => (r.type === 'promise' ? state : role.restore(state, r)) };
  },
};

/** Finds the first seed that exposes the bug, then shrinks, saves and replays its schedule. */
export function findBug(): string {
  for (let seed = 0; seed < 1000; seed += 1) {
    const failing = simulate(seed, { ...options, protocol: buggyProtocol });
    if (failing.violations.length === 0) continue;
    const { schedule } = shrinkSchedule(failing, (candidate) => candidate.violations.length > 0, {
      protocol: buggyProtocol,
    });
    const file = scheduleText(schedule);
    const [violation] = replay(readSchedule(file), { protocol: buggyProtocol }).violations;
    return `${schedule.moves.length} moves: ${violation?.message}`;
  }
  return 'not found';
}
