// The value of `TLCExt!CounterExample`, in TLC's format.
import { compileModel, type PathState } from '@synod/compiler';
import type { Label } from '@synod/spec';
import { set, type TlaValue } from '@synod/tla';
import { withAliases } from './alias.js';
import { findAction } from './find-action.js';
import type { Job } from './job.js';
import { toState } from './state.js';
import type { TraceStep } from './trace.js';

/** A finite behaviour, or a lasso, which stutters in its last state if it has no `loopStart`. */
export type Behaviour =
  | { readonly type: 'finite'; readonly path: readonly PathState[] }
  | { readonly type: 'lasso'; readonly path: readonly PathState[]; readonly loopStart: number | undefined };

/** A graph: `state` is the set of pairs `<<position, state>>`, and `action` the set of triples `<<from, action, to>>`. */
export function counterexampleValue(job: Job, behaviour: Behaviour): TlaValue {
  const { path } = behaviour;
  const states = path.map((values): TraceStep => ({ action: undefined, state: toState(job.model, values) }));
  // TLC applies ALIAS to this value only if the behaviour is finite.
  const shown = behaviour.type === 'finite' ? withAliases(job, states) : states;
  const nodes = shown.map(({ state, alias }, index): TlaValue => [index + 1, alias?.state ?? state]);
  const steps = path.slice(1).map((_, index): readonly [from: number, to: number] => [index, index + 1]);
  const last = path.length - 1;
  if (behaviour.type === 'lasso') steps.push([last, behaviour.loopStart ?? last]);
  const isStuttering = behaviour.type === 'lasso' && behaviour.loopStart === undefined;
  const { modules, root } = job.source;
  const engine =
    steps.length === 0 ? undefined : compileModel({ modules, root, config: job.config, labels: true }).engine;
  const edges = steps.map(([from, to]) => {
    // TLC labels the final stuttering step with the action before it.
    const source = path[from === to && isStuttering ? from - 1 : from];
    const label = engine && source && findAction(engine, source, path[to] as PathState);
    return [nodes[from], actionValue(job, label), nodes[to]] as TlaValue;
  });
  return { action: set(edges), state: set(nodes) };
}

/** The action's name, the location of its definition's body and, if it has any, its parameters. */
function actionValue({ source: { modules } }: Job, label: Label | undefined): TlaValue {
  const name = label?.action ?? 'UnnamedAction';
  const [found] = [...modules.values()]
    .toReversed()
    .flatMap((module) =>
      module.units.flatMap((unit) =>
        unit.type === 'definition' && unit.name === name.split('!').at(-1) ? [{ module, unit }] : [],
      ),
    );
  const { line = 0, column = 0, endLine = 0, endColumn = 1 } = found?.unit.body.span ?? {};
  const module = found?.module.name ?? '--TLA+ BUILTINS--';
  const location = { beginLine: line, beginColumn: column, endLine, endColumn: endColumn - 1, module };
  const parameters = found?.unit.parameters.map((parameter) => parameter.name) ?? [];
  if (parameters.length === 0 || parameters.length !== label?.parameters.length) return { name, location };
  const context = Object.fromEntries(
    parameters.map((item, index) => [item, label.parameters[index] as TlaValue]),
  );
  return { name, location, context, parameters };
}
