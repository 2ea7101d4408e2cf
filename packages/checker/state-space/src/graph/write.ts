import { type Label, type Paths, type StateGraph, shortestPaths } from '@synod/spec';
import { key, TlaSet, type TlaValue } from '@synod/tla';
import { boundedMemo } from '../memoize.js';
import { chooseEncoding, collectNames, plainJson } from './encoding.js';
import type { Behaviour, ExportedGraph } from './exported-graph.js';
import type { GraphHeader } from './format.js';
import { type Numbering, numberStates } from './numbering.js';

/** Serializes a graph as NDJSON chunks: a header, one line per state and one line per transition. */
export function* ndjsonText(exported: ExportedGraph, numbering?: Numbering): Iterable<string> {
  const lines = graphLines(exported, numbering);
  yield `${lines.header}\n`;
  for (const line of lines.states()) yield `${line}\n`;
  for (const line of lines.steps()) yield `${line}\n`;
}

/** Serializes a graph as chunks of one JSON object: `{"header": …, "states": […], "steps": […]}`. */
export function* jsonText(exported: ExportedGraph, numbering?: Numbering): Iterable<string> {
  const lines = graphLines(exported, numbering);
  yield `{"header":${lines.header},\n"states":[`;
  yield* list(lines.states());
  yield '],\n"steps":[';
  yield* list(lines.steps());
  yield ']}\n';
}

function* list(items: Iterable<string>): Iterable<string> {
  let separator = '\n';
  for (const item of items) {
    yield separator + item;
    separator = ',\n';
  }
}

/** A graph as lazily generated lines of JSON. */
export interface GraphLines {
  readonly header: string;
  states(): Iterable<string>;
  steps(): Iterable<string>;
}

/** Returns the lines of a graph in the state graph format, version 1. Equal graphs give equal lines. */
export function graphLines(
  exported: ExportedGraph,
  numbering: Numbering = numberStates(exported.graph),
): GraphLines {
  const { graph, known } = exported;
  const encoding = chooseEncoding(collectNames(graph));
  // States share value objects and set elements, so each is serialized only once.
  const text: (value: TlaValue) => string = boundedMemo(
    (value) =>
      value instanceof TlaSet
        ? `{"#set":[${value.elements.map(text).join(',')}]}`
        : JSON.stringify(encoding.encode(value)),
    (_, result) => result.length,
  );
  const initial = new Set(graph.initial);
  const names = graph.variables.map((variable) => JSON.stringify(variable));
  const labels = graph.labels.map((label) => labelText(label, text));
  return {
    header: JSON.stringify(headerOf(exported, numbering, encoding.modelValues)),
    *states() {
      for (let number = 0; number < graph.size; number++) {
        const state = numbering.order[number] as number;
        const values = graph.values(state).map((value, index) => `${names[index]}:${text(value)}`);
        const mark = initial.has(state) ? '"initial":true,' : '';
        yield `{"state":${number},${mark}"values":{${values.join(',')}}}`;
      }
    },
    *steps() {
      if (!known.steps) return;
      for (let from = 0; from < graph.size; from++) {
        for (const step of numbering.steps(numbering.order[from] as number)) {
          const to = numbering.numbers[graph.targets[step] as number];
          yield `{"from":${from},${labels[graph.stepLabels[step] as number]}"to":${to}}`;
        }
      }
    },
  };
}

function labelText({ action, parameters }: Label, text: (value: TlaValue) => string): string {
  const name = action === '' ? '' : `"action":${JSON.stringify(action)},`;
  return parameters.length === 0 ? name : `${name}"params":[${parameters.map(text).join(',')}],`;
}

function headerOf(
  { graph, known, formals, behaviours }: ExportedGraph,
  { numbers }: Numbering,
  modelValues: readonly string[],
): GraphHeader {
  return {
    graph: 1,
    ...(graph.name === '' ? {} : { module: graph.name }),
    variables: graph.variables,
    states: graph.size,
    initial: known.initial ? graph.initial.length : null,
    steps: known.steps ? graph.targets.length : null,
    parameters: known.parameters,
    exact: known.values,
    complete: known.complete,
    modelValues,
    ...(formals.size === 0 ? {} : { formals: Object.fromEntries(formals) }),
    ...(behaviours.length === 0
      ? {}
      : {
          behaviours: behaviours.map(({ states, loop }) => ({
            states: states.map((state) => numbers[state] as number),
            ...(loop === undefined ? {} : { loop }),
          })),
        }),
  };
}

/** Returns a shortest behaviour that ends in a state, or undefined if the state is unreachable. */
export function behaviourTo(graph: StateGraph, state: number): Behaviour | undefined {
  const paths: Paths = shortestPaths(graph);
  if (paths.distances[state] === -1) return undefined;
  const targets = paths.to(state).map((step) => graph.targets[step] as number);
  return { states: [paths.start(state), ...targets], loop: undefined };
}

/**
 * Serializes a behaviour in Apalache's Informal Trace Format (ITF). Each state's `#meta` names the action that led
 * to it, if known.
 */
export function itfText(graph: StateGraph, { states, loop }: Behaviour): string {
  const variables = graph.variables.map((variable, index) => ({ variable, index }));
  const lines = states.map((state, index) => {
    const values = graph.values(state);
    const action = index === 0 ? undefined : labelBetween(graph, states[index - 1] as number, state);
    const meta = action === undefined ? { index } : { index, action };
    return JSON.stringify({
      '#meta': meta,
      ...Object.fromEntries(variables.map((v) => [v.variable, plainJson(values[v.index] ?? 0)])),
    });
  });
  const meta = { format: 'ITF', ...(graph.name === '' ? {} : { module: graph.name }) };
  const end = loop === undefined ? '' : `,\n"loop":${loop}`;
  return `{"#meta":${JSON.stringify(meta)},\n"vars":${JSON.stringify(graph.variables)},\n"states":[\n${lines.join(',\n')}\n]${end}}\n`;
}

function labelBetween(graph: StateGraph, from: number, to: number): string | undefined {
  for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
    const label = graph.labels[graph.stepLabels[step] as number];
    if (graph.targets[step] === to && label !== undefined && label.action !== '') return label.key;
  }
  return undefined;
}

/**
 * Serializes a graph as chunks of Graphviz DOT. Nodes are numbered and labelled with their values, initial states are
 * filled, and each labelled transition is an edge.
 */
export function* dotText(exported: ExportedGraph, numbering?: Numbering): Iterable<string> {
  const { graph } = exported;
  const canonical = numbering ?? numberStates(graph);
  const { order, numbers } = canonical;
  const initial = new Set(graph.initial);
  const labels = graph.labels.map((label) => (label.key === '' ? '' : ` [label=${quoted(label.key)}]`));
  yield `digraph ${quoted(graph.name === '' ? 'states' : graph.name)} {\n`;
  yield '  node [shape=box,style=rounded];\n';
  for (let number = 0; number < graph.size; number++) {
    const state = order[number] as number;
    const style = initial.has(state) ? ',style="rounded,filled"' : '';
    yield `  ${number} [label=${quoted(stateText(graph.variables, graph.values(state).map(key)))}${style}];\n`;
  }
  for (let from = 0; from < graph.size; from++) {
    for (const step of canonical.steps(order[from] as number)) {
      const label = labels[graph.stepLabels[step] as number];
      yield `  ${from} -> ${numbers[graph.targets[step] as number]}${label};\n`;
    }
  }
  yield '}\n';
}

function stateText(variables: readonly string[], values: readonly string[]): string {
  if (variables.length === 1) return `${variables[0]} = ${values[0]}`;
  return variables.map((variable, index) => `/\\ ${variable} = ${values[index]}`).join('\n');
}

/** Quotes a DOT string. Backslashes are doubled because labels have their own escapes, and lines are left-aligned. */
function quoted(text: string): string {
  const escaped = text.replaceAll('\\', '\\\\').replaceAll('"', '\\"');
  return `"${escaped.includes('\n') ? `${escaped.replaceAll('\n', '\\l')}\\l` : escaped}"`;
}
