// The option `constant` for traces that have their constants in the header, and no cfg file.

import { InputError, type Json, parseConfig, type TlaValue, toJson } from '@synod/tla';
import { assignConstant, rejectOptions } from '@synod/tla/internal';

/** @throws InputError `options` */
export function givenConstants(assignments: readonly string[] = []): ReadonlyMap<string, Json> {
  const constants = new Map<string, Json>();
  for (const assignment of new Set(assignments)) {
    try {
      const [name, value] = readAssignment(assignment);
      if (constants.has(name)) rejectOptions(`${name} is given twice`);
      constants.set(name, value);
    } catch (cause) {
      if (!(cause instanceof InputError)) throw cause;
      rejectOptions(`--constant ${assignment}: ${cause.message}`);
    }
  }
  return constants;
}

/** The value may also be JSON, as in a header, because a cfg file has no arrays or records. */
function readAssignment(assignment: string): readonly [name: string, value: Json] {
  const [, name = '', json = ''] = /^\s*(\w+)\s*=(.*)$/s.exec(assignment) ?? [];
  try {
    return [name, JSON.parse(json) as Json];
  } catch {
    const entry = assignConstant('', assignment);
    return [entry.name, toJson(parseConfig(entry.text).constants[entry.name] as TlaValue)];
  }
}
