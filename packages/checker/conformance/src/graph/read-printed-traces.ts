import { GraphBuilder } from '@synod/spec';
import { InputError, type Place, parseState, stateReader, type TlaValue } from '@synod/tla';
import type { Behaviour, ExportedGraph, GraphSource, LabelMeaning } from './exported-graph.js';
import { labelReader } from './graph-labels.js';

/** `1: <Initial predicate>`, `2: <Add(p1) line 8, …>`, `5: Stuttering`, `3: Back to state: <Reset line 9, …>`. */
const opening = /^(\d+): (?:(Stuttering)$|(Back to state)(?:: |$))?(?:<(.*)>)?$/;

/** Where an action is defined, behind its name. */
const position = /(?:^| )line \d+, col \d+ to line \d+, col \d+ of module .*$/;

/**
 * Reads the error traces that TLC prints in its own output.
 *
 * @param printed each state of a trace as TLC prints it: a line `2: <Add(p1) line 8, …>`, then the variables
 * @param source all but the content
 * @throws InputError if there is no trace, or a state is missing or cannot be read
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
  const draft = traceDraft(source.module, variables);
  const labels = labelReader(undefined, file);
  const label = (action: string): LabelMeaning => labels.meaning(action.replace(position, ''));
  let last = 0;
  for (const text of printed) {
    const { heading, state } = split(text);
    const parts = opening.exec(heading);
    if (parts === null) throw strange(`"${heading}" begins no state`, file);
    const [, digits, stuttering, back, action = ''] = parts;
    const number = Number(digits);
    if (last === 0 && (stuttering ?? back) !== undefined) throw strange('its states are missing', file);
    if (stuttering !== undefined) draft.loop(last - 1, undefined);
    else if (back !== undefined) {
      if (number < 1 || number > last)
        throw strange(`it goes back to state ${number}, which it does not have`, file);
      draft.loop(number - 1, label(action));
    } else {
      if (number !== 1 && number !== last + 1) throw strange(`state ${number} follows state ${last}`, file);
      const values: readonly TlaValue[] = read(state, { file });
      if (number === 1) draft.begin(values);
      else draft.step(label(action), values);
      last = number;
    }
  }
  return {
    kind: 'output',
    ...draft.finish(),
    known: {
      initial: true,
      steps: true,
      parameters: labels.seen().parameters,
      values: true,
      complete: false,
    },
    formals: new Map(),
    warnings: [],
  };
}

/** The variables of a printed state, by their names: the order in which TLC prints them is another one in another version. */
export function variablesIn(state: string, place: Place): readonly string[] {
  return parseState(state, place)
    .map(({ name }) => name)
    .toSorted();
}

function split(text: string): { readonly heading: string; readonly state: string } {
  const end = text.indexOf('\n');
  return end < 0 ? { heading: text, state: '' } : { heading: text.slice(0, end), state: text.slice(end + 1) };
}

function strange(what: string, file: string | undefined): InputError {
  const message = `TLC's output has an error trace that is not whole: ${what}.`;
  return new InputError('broken-trace', message, { file });
}

/** A graph that is being put together from behaviours, which may share states. */
export interface TraceDraft {
  /** Begins a behaviour with its initial state. */
  begin(values: readonly TlaValue[]): void;
  /** Takes a step to a state that has these values. */
  step(label: LabelMeaning, values: readonly TlaValue[]): void;
  /** Says that the behaviour goes back for ever to its state at this index, by a step with this label, or without a step. */
  loop(index: number, label: LabelMeaning | undefined): void;
  finish(): { readonly graph: ExportedGraph['graph']; readonly behaviours: readonly Behaviour[] };
}

/** A draft of a graph of these variables. */
export function traceDraft(module: string | undefined, variables: readonly string[]): TraceDraft {
  const builder = new GraphBuilder(module ?? '', variables);
  const behaviours: { states: number[]; loop: number | undefined }[] = [];
  const current = (): { states: number[]; loop: number | undefined } =>
    behaviours.at(-1) ?? { states: [], loop: undefined };
  const add = ({ action, parameters }: LabelMeaning, from: number, to: number): void => {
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
