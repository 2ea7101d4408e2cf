import { numberStates, stateValues, type TlcExport } from '@synod/conformance/internal';
import { stateText } from '@synod/conformance/text';
import { openModel, type Project } from '@synod/models/internal';
import type { Label, StateGraph } from '@synod/spec';
import { counted, thousands } from '@synod/tla';
import { findState } from '../../checker/graph/find-state.js';
import { chooseModels } from '../../checker/open/specification.js';
import { committedExport } from '../../checker/open/tlc-export.js';
import { stateJson } from '../../terminal/divergence-json.js';
import { doneJson } from '../../terminal/json-frame.js';

/**
 * `synod show MODEL STATE`: a state that TLC found, its steps in and out, and its derived operators. A state is
 * named by its number, the same as in `synod graph`, or by values: `maxBal = (a1 :> 0 @@ …)`, conjuncts as TLC
 * prints them, of which the first state that has them all is shown.
 */
export async function showCommand(
  project: Project,
  name: string,
  wanted: string,
  options: { readonly json?: boolean },
): Promise<number> {
  const [entry] = chooseModels(project, [name], () => false);
  if (entry === undefined) return 2;
  const model = await openModel(project, entry);
  const found = await committedExport(project, model);
  const { order, numbers } = numberStates(found.graph);
  const state = order[findState(found.graph, order, wanted)] as number;
  const view: View = { found, numbers, state };
  console.log(options.json === true ? doneJson(viewJson(view)) : viewText(view));
  return 0;
}

interface View {
  readonly found: TlcExport;
  /** The place of each state in the order of the search. */
  readonly numbers: Int32Array;
  readonly state: number;
}

interface Edge {
  readonly step: string;
  readonly state: number;
}

function stepsOut({ found: { graph }, numbers, state }: View): readonly Edge[] {
  const edges: Edge[] = [];
  for (let i = graph.offsets[state] as number; i < (graph.offsets[state + 1] as number); i++) {
    edges.push({ step: labelOf(graph, i), state: numbers[graph.targets[i] as number] as number });
  }
  return edges;
}

function stepsIn({ found: { graph }, numbers, state }: View): readonly Edge[] {
  const edges: Edge[] = [];
  for (let from = 0; from < graph.size; from++) {
    for (let i = graph.offsets[from] as number; i < (graph.offsets[from + 1] as number); i++) {
      if (graph.targets[i] === state) edges.push({ step: labelOf(graph, i), state: numbers[from] as number });
    }
  }
  return edges.toSorted((left, right) => left.state - right.state);
}

function labelOf(graph: StateGraph, step: number): string {
  return (graph.labels[graph.stepLabels[step] as number] as Label).key;
}

function operatorsOf({ found, state }: View): readonly (readonly [string, string])[] {
  return found.operators.signatures.map(({ name, formals }, index) => [
    formals.length === 0 ? name : `${name}(${formals.map((formal) => formal.name).join(', ')})`,
    found.operators.value(state, index),
  ]);
}

function edgeLines(edges: readonly Edge[], preposition: string): readonly string[] {
  return edges.map(({ step, state }) => `    ${step} ${preposition} ${state}`);
}

function viewText(view: View): string {
  const { graph } = view.found;
  const [out, into] = [stepsOut(view), stepsIn(view)];
  return [
    `state ${view.numbers[view.state]} of ${thousands(graph.size)}${graph.initial.includes(view.state) ? ', initial' : ''}`,
    ...stateText(stateValues(graph, view.state)),
    `  ${counted(out.length, 'step')} out`,
    ...edgeLines(out, 'to'),
    `  ${counted(into.length, 'step')} in`,
    ...edgeLines(into, 'from'),
    '  definitions; for one with parameters, the arguments that make it TRUE',
    ...operatorsOf(view).map(([name, value]) => `    ${name}: ${value}`),
  ].join('\n');
}

function viewJson(view: View): object {
  return {
    state: view.numbers[view.state],
    initial: view.found.graph.initial.includes(view.state),
    variables: stateJson(stateValues(view.found.graph, view.state)),
    out: stepsOut(view),
    in: stepsIn(view),
    derived: Object.fromEntries(operatorsOf(view)),
  };
}
