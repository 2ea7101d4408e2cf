import { GraphBuilder } from '@synod/spec';
import { InputError, type Place, parseState, stateReader, type TlaValue } from '@synod/tla';
import type { Behaviour, ExportedGraph, GraphSource, ParsedLabel } from '../exported-graph.js';
import { createLabelReader } from './labels.js';

/** `1: <Initial predicate>`, `2: <Add(p1) line 8, …>`, `5: Stuttering`, `3: Back to state: <Reset line 9, …>`. */
const headingPattern = /^(\d+): (?:(Stuttering)$|(Back to state)(?:: |$))?(?:<(.*)>)?$/;

/** The source position that follows an action's name. */
const positionPattern = /(?:^| )line \d+, col \d+ to line \d+, col \d+ of module .*$/;

/**
 * Reads the error traces in TLC's console output.
 *
 * @param printed each state as TLC prints it: a line `2: <Add(p1) line 8, …>`, then the variables
 * @param source the file's metadata
 * @throws InputError if there is no trace, or a state is missing or unreadable
 */
export function readPrintedTraces(
  printed: readonly string[],
  source: Omit<GraphSource, 'chunks'>,
): ExportedGraph {
  const { file } = source;
  const [first] = printed;
  if (first === undefined) throw new InputError('no-trace', "TLC's output has no error trace.", { file });
  const variables = source.variables ?? variablesIn(split(first).state, { file });
  const read = stateReader(variables);
  const builder = createBehaviourGraphBuilder(source.module, variables);
  const labels = createLabelReader(undefined, file);
  const label = (action: string): ParsedLabel => labels.parsed(action.replace(positionPattern, ''));
  let lastNumber = 0;
  for (const text of printed) {
    const { heading, state } = split(text);
    const parts = headingPattern.exec(heading);
    if (parts === null) throw brokenTrace(`"${heading}" is not a state header`, file);
    const [, digits, stuttering, backToState, action = ''] = parts;
    const number = Number(digits);
    if (lastNumber === 0 && (stuttering ?? backToState) !== undefined)
      throw brokenTrace('its states are missing', file);
    if (stuttering !== undefined) builder.loop(lastNumber - 1, undefined);
    else if (backToState !== undefined) {
      if (number < 1 || number > lastNumber)
        throw brokenTrace(`it loops back to state ${number}, which does not exist`, file);
      builder.loop(number - 1, label(action));
    } else {
      if (number !== 1 && number !== lastNumber + 1)
        throw brokenTrace(`state ${number} follows state ${lastNumber}`, file);
      const values: readonly TlaValue[] = read(state, { file });
      if (number === 1) builder.begin(values);
      else builder.step(label(action), values);
      lastNumber = number;
    }
  }
  return {
    kind: 'output',
    ...builder.finish(),
    known: {
      initial: true,
      steps: true,
      parameters: labels.summary().hasParameters,
      values: true,
      complete: false,
    },
    formals: new Map(),
    warnings: [],
  };
}

/** The variables of a printed state, sorted by name because TLC's order differs between versions. */
export function variablesIn(state: string, location: Place): readonly string[] {
  return parseState(state, location)
    .map(({ name }) => name)
    .toSorted();
}

function split(text: string): { readonly heading: string; readonly state: string } {
  const end = text.indexOf('\n');
  return end < 0 ? { heading: text, state: '' } : { heading: text.slice(0, end), state: text.slice(end + 1) };
}

function brokenTrace(problem: string, file: string | undefined): InputError {
  const message = `TLC's output has an incomplete error trace: ${problem}.`;
  return new InputError('broken-trace', message, { file });
}

/** Builds a graph from behaviours, which may share states. */
export interface BehaviourGraphBuilder {
  /** Starts a behaviour in its initial state. */
  begin(values: readonly TlaValue[]): void;
  /** Extends the current behaviour with a step whose target state has these values. */
  step(label: ParsedLabel, values: readonly TlaValue[]): void;
  /** Closes a lasso by returning to the state at this index, with a labelled step or by stuttering. */
  loop(index: number, label: ParsedLabel | undefined): void;
  finish(): { readonly graph: ExportedGraph['graph']; readonly behaviours: readonly Behaviour[] };
}

export function createBehaviourGraphBuilder(
  module: string | undefined,
  variables: readonly string[],
): BehaviourGraphBuilder {
  const builder = new GraphBuilder(module ?? '', variables);
  const behaviours: { states: number[]; loop: number | undefined }[] = [];
  const current = (): { states: number[]; loop: number | undefined } =>
    behaviours.at(-1) ?? { states: [], loop: undefined };
  const add = ({ action, parameters }: ParsedLabel, from: number, to: number): void => {
    builder.step(from, builder.label(action, parameters), to);
  };
  return {
    begin(values) {
      const state = builder.state(values);
      behaviours.push({ states: [state], loop: undefined });
      builder.initial(state);
    },
    step(label, values) {
      const { states } = current();
      const to = builder.state(values);
      add(label, states.at(-1) ?? 0, to);
      states.push(to);
    },
    loop(index, label) {
      const behaviour = current();
      behaviour.loop = index;
      if (label !== undefined) add(label, behaviour.states.at(-1) ?? 0, behaviour.states[index] as number);
    },
    finish: () => ({ graph: builder.build(), behaviours }),
  };
}
