import { join } from 'node:path';
import { loadSpecification } from '@synod/compiler/node/internal';
import {
  headerConstants,
  modulesModel,
  type TraceValidator,
  validateAgainstModel,
} from '@synod/conformance/internal';
import { parseConfig, set, TlaSet, type TlaValue } from '@synod/tla';
import type { Project } from '../project.js';
import { inferRaftConstants } from './raft-constants.js';

const constantNames = ['Server', 'Quorum', 'Term', 'MaxLen', 'None'];

/** TypeOK is omitted, because it enumerates all logs. */
const invariants = 'INVARIANTS ElectionSafety LogMatching LeaderCompleteness StateMachineSafety';

/** Creates a trace validator that compiles Raft.tla with the constants in each trace's header, or inferred from its events. */
export async function raftTarget(project: Project): Promise<TraceValidator> {
  const { modules } = await loadSpecification(join(project.specs, 'Raft.tla'), { searchForRoot: true });
  const config = parseConfig(`SPECIFICATION Spec CHECK_DEADLOCK FALSE ${invariants}`, 'Raft.cfg');
  return {
    name: 'Raft',
    warnings: [],
    judge(trace, options) {
      const { constants: json, descriptions } = inferRaftConstants(trace);
      const decoded = headerConstants({ header: { ...trace.header, constants: json } }, constantNames);
      const constants = Object.fromEntries(
        Object.entries(decoded).map(([name, value]) => [name, name === 'None' ? value : withStrings(value)]),
      );
      const model = modulesModel(modules, 'Raft', { ...config, constants });
      // The model was made from the header's constants, so there is nothing to compare.
      const header = { ...trace.header, constants: new Map() };
      return {
        ...validateAgainstModel(model, { ...trace, header }, options),
        assumptions: descriptions.length === 0 ? [] : [`inferred constants: ${descriptions.join('; ')}`],
      };
    },
  };
}

/** Replaces model values with strings, because a server's name may not be an identifier: `10.0.0.1:2380`. */
function withStrings(value: TlaValue): TlaValue {
  if (typeof value === 'symbol') return value.description ?? '';
  return value instanceof TlaSet ? set(value.elements.map(withStrings)) : value;
}
