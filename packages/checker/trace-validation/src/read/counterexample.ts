// The counterexamples of `synod explore` as traces.
import type { TraceHeader } from '@synod/state-space/internal';
import { InputError, type Json, parseActionLabel, parseValue, type TlaValue, toJson } from '@synod/tla';
import type { Trace } from '../trace.js';
import { TraceParser } from './parser.js';

/** What a counterexample violates. A trace has it in `meta.violation` of its header. */
export interface SavedViolation {
  /** Such as `invariant`, `property`, `liveness` or `deadlock`. */
  readonly kind: string;
  readonly name?: string | undefined;
  /** For a lasso, the number of events before its loop. The last event returns to the state after them. */
  readonly loop?: number | undefined;
}

/** A state, and the label of the step to it, such as `Phase1a(0)`. */
interface LabelledState {
  readonly action: string | undefined;
  readonly state: { readonly [variable: string]: TlaValue };
}

/** A behaviour that the model checker found. */
export interface FoundBehaviour {
  readonly spec: string;
  readonly violation: Pick<SavedViolation, 'kind' | 'name'> | undefined;
  /** Not empty. */
  readonly steps: readonly LabelledState[];
  /** The index of the state that follows the last one, and the label of that step. */
  readonly loop: { readonly start: number; readonly action: string | undefined } | undefined;
}

/** Writes a behaviour as the lines of a trace, with every variable in every event. */
export function counterexampleLines({ spec, violation, steps, loop }: FoundBehaviour): readonly string[] {
  const [first, ...later] = steps as readonly [LabelledState, ...LabelledState[]];
  const closing = loop && { action: loop.action, state: (steps[loop.start] as LabelledState).state };
  const events = closing === undefined ? later : [...later, closing];
  const meta = violation && { violation: { kind: violation.kind, name: violation.name, loop: loop?.start } };
  return [
    { trace: 1, spec, init: stateJson(first), meta },
    // A trace needs an event, and one without an action matches by stuttering.
    ...(events.length > 0 ? events.map(eventJson) : [{ state: stateJson(first) }]),
  ].map((line) => `${JSON.stringify(line)}\n`);
}

function eventJson(step: LabelledState): object {
  const { name, parameters = [] } = step.action === undefined ? {} : parseActionLabel(step.action);
  const params = parameters.length === 0 ? undefined : parameters.map(exactJson);
  return { action: name, params, state: stateJson(step) };
}

function stateJson({ state }: LabelledState): Json {
  return Object.fromEntries(Object.entries(state).map(([name, value]) => [name, exactJson(value)]));
}

/** Without the tag, a function would also match one with a larger domain. */
function exactJson(value: TlaValue): Json {
  const json = toJson(value);
  const isFunction = typeof json === 'object' && json !== null && !Array.isArray(json) && !('#set' in json);
  return isFunction ? { '#exact': json } : json;
}

/** The violation that a trace's header records, if any. */
export function savedViolationOf({ meta }: TraceHeader): SavedViolation | undefined {
  const { kind, name, loop } = fieldsOf(fieldsOf(meta)['violation']);
  if (typeof kind !== 'string') return undefined;
  return {
    kind,
    name: typeof name === 'string' ? name : undefined,
    loop: typeof loop === 'number' && Number.isInteger(loop) && loop >= 0 ? loop : undefined,
  };
}

function fieldsOf(json: unknown): { readonly [name: string]: unknown } {
  return typeof json === 'object' && json !== null ? (json as { readonly [name: string]: unknown }) : {};
}

/**
 * Reads the behaviour in the output of `synod explore --json`.
 *
 * @throws InputError if it has none, or is damaged
 */
export function readExploreResult(text: string, file: string): Trace {
  const lines = linesOfResult(text, file);
  if (lines === undefined)
    throw new InputError('unknown-format', 'this result of "synod explore" has no counterexample.', { file });
  const parser = new TraceParser({ file });
  parser.push(lines.join(''));
  const { header, events, warnings } = parser.finish();
  // The line numbers are those of the conversion.
  const place = { file };
  return { header: { ...header, place }, events: events.map((event) => ({ ...event, place })), warnings };
}

function linesOfResult(text: string, file: string): readonly string[] | undefined {
  try {
    const result = JSON.parse(text) as ExploreResult;
    const { model, path, alwaysPossible, backTo, closing } = result;
    const states = path.length > 0 ? path : (alwaysPossible?.path ?? []);
    if (states.length === 0) return undefined;
    return counterexampleLines({
      spec: model,
      violation: violationOf(result),
      steps: states.map(({ step, state }) => ({
        action: step,
        state: Object.fromEntries(Object.entries(state).map(([name, value]) => [name, parseValue(value)])),
      })),
      loop: typeof backTo === 'number' ? { start: backTo - 1, action: closing } : undefined,
    });
  } catch (cause) {
    const message = `cannot read this result of "synod explore": ${(cause as Error).message.replace(/\.$/, '')}. Write the counterexample with "synod explore --save-trace FILE".`;
    throw new InputError('json', message, { file }, { cause });
  }
}

/** The fields of `synod explore --json` that describe a behaviour. */
interface ExploreResult {
  readonly model: string;
  readonly exitCode: number;
  readonly outcome: string;
  readonly name?: string;
  readonly part?: string;
  readonly assertion?: string;
  readonly path: readonly { readonly step?: string; readonly state: { readonly [name: string]: string } }[];
  readonly backTo?: number | null;
  readonly closing?: string;
  readonly alwaysPossible?: Pick<ExploreResult, 'path'>;
}

function violationOf({
  exitCode,
  outcome,
  name,
  part,
  assertion,
}: ExploreResult): FoundBehaviour['violation'] {
  if (exitCode !== 1) return undefined;
  if (assertion !== undefined) return { kind: 'assertion' };
  return { kind: part === 'behaviour' ? 'liveness' : outcome.replace(' ', '-'), name };
}
