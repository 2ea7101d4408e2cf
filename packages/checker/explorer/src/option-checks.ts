import { defineExpression } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import type { Request } from './job.js';

/** Edits the model as `invariants`, `checkDeadlock` and `until` ask, so that later phases treat them like its files. */
export function withOptionChecks(request: Request): Request {
  const { source, options, host } = request;
  const label = `<${host.optionName('invariants')}>`;
  const invariants = [...source.config.invariants];
  let { modules } = source;
  for (const text of options.invariants ?? []) {
    const defined = defineExpression({ ...source, modules }, { text, label, maxLevel: 1 });
    modules = defined.modules;
    if (!invariants.includes(defined.name)) invariants.push(defined.name);
  }
  const { checkDeadlock = source.config.checkDeadlock } = options;
  const config = { ...source.config, invariants, checkDeadlock };
  return withGoal({ ...request, source: { ...source, modules, config } });
}

/** @throws InputError `until` for any mistake in the goal */
function withGoal(request: Request): Request {
  const { source, options, host } = request;
  const { until: text } = options;
  // The search looks up the definitions of instances itself.
  if (text === undefined || /^\w+(?:!\w+)+$/.test(text)) return request;
  const label = `<${host.optionName('until')}>`;
  try {
    const { modules, name } = defineExpression(source, { text, label, maxLevel: 1 });
    return { ...request, source: { ...source, modules }, options: { ...options, until: name } };
  } catch (cause) {
    if (!(cause instanceof InputError) || cause.place.file !== label) throw cause;
    throw new InputError('until', cause.message, cause.place, { cause });
  }
}
