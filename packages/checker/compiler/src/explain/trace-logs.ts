// The logs of a trace specification. They are derived after the search, which therefore pays nothing for them.
import {
  type Config,
  isTuple,
  key,
  type Place,
  SynodError,
  TlaFunction,
  TlaSet,
  type TlaValue,
} from '@synod/tla';
import { originField } from '../builtins/io.js';
import { constant, type Formula } from '../ir/formula.js';
import { substitute } from '../ir/substitute.js';
import { placeOf } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';
import { withContext } from '../values/context.js';
import { fromTla, toTla } from '../values/convert.js';
import type { ConcreteValue } from '../values/types.js';
import { compileActionTree } from './action-tree.js';
import { type FinishedRun, prepareEvaluation, traceSpecAction } from './evaluator.js';
import { findLogReads, type LogRead, structureOf, unfold } from './log-reads.js';
import { type ActionTree, type NearestFailure, nearestFailure, type SearchStart } from './nearest-step.js';
import { compileQuery, type QueryContext } from './query.js';

export interface StateAtLevel {
  readonly state: readonly TlaValue[];
  readonly level: number;
}

/** A sequence of records that the steps consume in order. Indices count from 1. */
export interface TraceLog {
  readonly name: string;
  readonly records: readonly TlaValue[];
  /** The index of the variable that points into the log. */
  readonly variable: number | 'level';
  /** The index of the record that a step from this state must match. */
  readonly indexAt: (at: StateAtLevel) => number;
  /** Undefined for a record that the specification has computed. */
  readonly placeOf: (index: number) => Place | undefined;
  /** Why no step from these states consumes the next record. */
  readonly explain: (states: readonly StateAtLevel[]) => NearestFailure | undefined;
}

/** One log for each cursor. Empty if the specification is not a trace specification. */
export function traceLogs(
  { modules, root, config }: { readonly modules: Modules; readonly root: string; readonly config: Config },
  run: FinishedRun,
  initial: StateAtLevel,
): readonly TraceLog[] {
  const { linked, context, withTable, withRun } = prepareEvaluation(
    modules,
    root,
    config.constants,
    config,
    run,
  );
  const inRun = <T>(work: () => T): T => withTable(() => withRun(work));
  const source = traceSpecAction(
    { ...config, next: config.next ?? config.specification ?? '' },
    linked.scope,
    context,
  );
  const steps = [
    ...[source.action, ...source.actionConstraints].map(({ body }) => body),
    ...source.constraints.map(({ body }): Formula => ({ op: 'prime', of: body, span: body.span })),
  ];
  const logs = inRun(() => evaluateLogs(findLogReads(steps, context.lowering), initial, context));
  const cursors = logs.map(({ variable }) => variable);
  let tree: ActionTree | undefined;
  return logs.map((log) => ({
    ...log,
    placeOf: (index) => inRun(() => originOf(log, index, context)),
    explain: (states) =>
      inRun(() => {
        tree ??= compileActionTree({ ...source, cursors }, context);
        return (
          tree &&
          nearestFailure(
            tree,
            states.map((at) => searchStart(log, at, logs.length === 1)),
          )
        );
      }),
  }));
}

type EvaluatedLog = Omit<TraceLog, 'placeOf' | 'explain'> & { readonly formula: Formula };

function searchStart({ variable, indexAt }: EvaluatedLog, at: StateAtLevel, isOnlyLog: boolean): SearchStart {
  const { state, level } = at;
  const position = variable === 'level' ? undefined : variable;
  const consumes = (cursor: ConcreteValue | undefined): boolean =>
    cursor === undefined || position === undefined
      ? isOnlyLog
      : indexAt({ state: state.with(position, toTla(cursor)), level }) !== indexAt(at);
  return {
    state: state.map((value) => fromTla(value)),
    parameters: [],
    trace: { level, position, consumes },
  };
}

/** Keeps the first read of each cursor and of each log. */
function evaluateLogs(
  reads: readonly LogRead[],
  initial: StateAtLevel,
  context: QueryContext,
): readonly EvaluatedLog[] {
  const logs = new Map<string, EvaluatedLog>();
  for (const read of reads.flatMap((shared) => perNode(shared, initial, context))) {
    const { variable, offset, log: formula } = read;
    const node = read.node && valueOf(read.node, context);
    const nodeKey = node === undefined ? undefined : key(node);
    const id = `${variable} ${nodeKey}`;
    if (logs.has(id) || [...logs.values()].some((log) => structureOf(log.formula) === structureOf(formula)))
      continue;
    const indexAt = ({ state, level }: StateAtLevel): number => {
      const value = variable === 'level' ? level : state[variable];
      const cursor =
        node === undefined ? value : entriesOf(value).find(([other]) => key(other) === nodeKey)?.[1];
      return typeof cursor === 'number' ? cursor + offset : Number.NaN;
    };
    const records = Number.isNaN(indexAt(initial)) ? undefined : valueOf(formula, context);
    if (records === undefined || !isTuple(records)) continue;
    const { text } = formula.span;
    const name =
      read.node && nodeKey
        ? text.replace(/\w+/g, (word) => (word === read.node?.span.text ? nodeKey : word))
        : text;
    logs.set(id, { name, records, variable, indexAt, formula });
  }
  return [...logs.values()];
}

/** Instantiates `Logs[n][pc[n]]` for each n in the domain of `pc`. */
function perNode(read: LogRead, { state }: StateAtLevel, { lowering }: QueryContext): readonly LogRead[] {
  const { variable, node, log } = read;
  if (node?.op !== 'local' || variable === 'level') return [read];
  // A sequence that every process runs through is a program.
  if (!lowering.facts.free(log).has(node.local)) return [];
  return entriesOf(state[variable]).map(([name]) => {
    const value = constant(name, node.span);
    return { ...read, node: value, log: substitute(log, new Map([[node.local, value]]), lowering) };
  });
}

/**
 * Equal records are one value, so a value cannot remember its line. The log is therefore evaluated again, with the
 * origin of each record in an extra field, which survives filtering, sorting and concatenation.
 */
function originOf(
  { formula, records }: EvaluatedLog,
  index: number,
  context: QueryContext,
): Place | undefined {
  const literal = unfold(formula, context.lowering);
  const element = literal.op === 'tuple' ? literal.elements[index - 1] : undefined;
  if (element !== undefined) return placeOf(element.span);
  const marked = entriesOf(withContext({ marksOrigins: true }, () => valueOf(formula, context)));
  const fields = new Map(entriesOf(marked[index - 1]?.[1]));
  // The extra field changes a log that is built by comparing whole records.
  const isSame =
    marked.length === records.length &&
    entriesOf(records[index - 1]).every(
      ([name, value]) => typeof value === 'object' || fields.get(name) === value,
    );
  return isSame ? (fields.get(originField) as Place | undefined) : undefined;
}

/** Undefined unless the formula is a constant that can be evaluated. */
function valueOf(formula: Formula, context: QueryContext): TlaValue | undefined {
  if (!context.lowering.facts.isConstant(formula)) return undefined;
  try {
    return toTla(compileQuery(formula, context).value([], [], []));
  } catch (error) {
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}

function entriesOf(value: TlaValue | undefined): readonly (readonly [TlaValue, TlaValue | undefined])[] {
  if (typeof value !== 'object' || value instanceof TlaSet) return [];
  if (value instanceof TlaFunction) return value.domain.map((name, index) => [name, value.values[index]]);
  return isTuple(value) ? value.map((item, index) => [index + 1, item]) : Object.entries<TlaValue>(value);
}
