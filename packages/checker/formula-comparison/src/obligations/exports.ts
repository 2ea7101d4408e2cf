// An exported function can be called with any arguments, and not only with those that the table passes.
import type { Exports } from '../code/files.js';
import { type FunctionValue, toTerm, type Value } from '../code/value.js';
import { either, unknown } from '../formula/shape.js';
import { bare, leaf, refuse } from '../formula/term.js';
import type { Call, Record } from './judge.js';
import type { Context } from './table.js';

/** Compares each exported function with the definition of its name. */
export function compareExports(context: Context, exports: Exports, { called, findings }: Record): void {
  const { module, judge, actions, k, s } = context;
  for (const name of exports.names()) {
    const exported = exports.get(name);
    if (exported?.kind !== 'function') continue;
    const f: FunctionValue = exported.name === name ? exported : { ...exported, name, tag: undefined };
    const [definition] = judge.definitionsOf(f);
    const { facts } = module.lowering;
    if (definition === undefined || facts.isTemporal(definition.body)) continue;
    const { at = context.at } = f;
    const { parameters } = definition;
    const calls = f === exported ? called.get(f.at) : undefined;
    if (calls !== undefined) {
      // The code may have changed its parameters on purpose.
      const args = generalised(calls, parameters.length, context);
      if (args !== undefined && !judge.agrees(calls[0]?.[0] ?? f, args, at))
        findings.push({
          ...judge.placeOf(definition, at),
          isDifferent: false,
          note: 'it is the same only for the arguments that it gets here',
        });
    } else if (parameters.every(({ arity }) => arity === 0)) {
      actions.tla.used.add(definition);
      const { now, next } = facts.readsOf(definition);
      const leading = [[], [now.size + next.size > 0 ? s : k], [k, s]][(f.arity ?? 0) - parameters.length];
      const formals = parameters.map((_, index) => leaf('formal', index, unknown));
      judge.call(
        f,
        [...(leading ?? refuse(`the parameters of ${name}; write (k, s, …)`, at)), ...formals],
        at,
      );
    }
  }
}

const isValue = (arg: Value | undefined): boolean =>
  ['term', 'array'].includes(arg?.kind ?? '') || (arg?.kind === 'object' && arg.at !== undefined);

/** Arguments that stand for those of all calls. Undefined if one call already has any values. */
function generalised(calls: readonly Call[], count: number, { at }: Context): readonly Value[] | undefined {
  const lists = calls.map(([, args]) => args);
  const [first = []] = lists;
  const start = first.length - count;
  const variablesIn = (args: readonly Value[]): readonly unknown[] =>
    args
      .slice(start)
      .flatMap((arg) =>
        arg.kind === 'term' && ['bound', 'formal'].includes(bare(arg).op)
          ? [bare(arg).variable ?? bare(arg).name]
          : [],
      );
  if (lists.some((args) => new Set(variablesIn(args)).size === count)) return undefined;
  return first.map((arg, index) => {
    if (index < start || !lists.every((args) => isValue(args[index]))) return arg;
    return leaf('formal', index, lists.map((args) => toTerm(args[index], at).shape).reduce(either));
  });
}
