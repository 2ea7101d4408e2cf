import { numberStates, stateValues, type TlcExport } from '@synod/conformance/internal';
import { stateText } from '@synod/conformance/text/internal';
import { chooseModels, openModel, type Project } from '@synod/models/internal';
import type { Label, StateGraph } from '@synod/spec';
import { counted, thousands } from '@synod/tla/internal';
import { findState } from '../../checker/graph/find-state.js';
import { committedExport } from '../../checker/open/tlc-export.js';
import { stateJson } from '../../terminal/divergence-json.js';
import { successJson } from '../../terminal/json-result.js';

/**
 * Runs `synod show MODEL STATE`, which prints a state from TLC's state graph, its incoming and outgoing transitions, and the
 * value of each definition. The state is selected by its number, as in `synod graph`, or by conjuncts in TLC's
 * notation, such as `maxBal = (a1 :> 0 @@ …)`. The first state that satisfies all conjuncts is shown.
 */
export async function showCommand(
  project: Project,
  name: string,
  selector: string,
  options: { readonly json?: boolean },
): Promise<number> {
  const [entry] = chooseModels(project, [name], () => false);
  if (entry === undefined) return 2;
  const model = await openModel(project, entry);
  const exported = await committedExport(project, model);
  const { order, numbers } = numberStates(exported.graph);
  const state = order[findState(exported.graph, order, selector)] as number;
  const view: StateView = { exported, numbers, state };
  console.log(options.json === true ? successJson(viewJson(view)) : viewText(view));
  return 0;
}

interface StateView {
  readonly exported: TlcExport;
  /** Each state's displayed number: its index in breadth-first order. */
  readonly numbers: Int32Array;
  readonly state: number;
}

interface Edge {
  readonly step: string;
  readonly state: number;
}

function outgoingEdges({ exported: { graph }, numbers, state }: StateView): readonly Edge[] {
  const edges: Edge[] = [];
  for (let i = graph.offsets[state] as number; i < (graph.offsets[state + 1] as number); i++) {
    edges.push({ step: labelOf(graph, i), state: numbers[graph.targets[i] as number] as number });
  }
  return edges;
}

function incomingEdges({ exported: { graph }, numbers, state }: StateView): readonly Edge[] {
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

function operatorValues({ exported, state }: StateView): readonly (readonly [string, string])[] {
  return exported.operators.signatures.map(({ name, formals }, index) => [
    formals.length === 0 ? name : `${name}(${formals.map((formal) => formal.name).join(', ')})`,
    exported.operators.value(state, index),
  ]);
}

function edgeLines(edges: readonly Edge[], preposition: string): readonly string[] {
  return edges.map(({ step, state }) => `    ${step} ${preposition} ${state}`);
}

function viewText(view: StateView): string {
  const { graph } = view.exported;
  const [outgoing, incoming] = [outgoingEdges(view), incomingEdges(view)];
  return [
    `state ${view.numbers[view.state]} of ${thousands(graph.size)}${graph.initial.includes(view.state) ? ', initial' : ''}`,
    ...stateText(stateValues(graph, view.state)),
    `  ${counted(outgoing.length, 'outgoing transition')}`,
    ...edgeLines(outgoing, 'to'),
    `  ${counted(incoming.length, 'incoming transition')}`,
    ...edgeLines(incoming, 'from'),
    '  definitions (for those with parameters, the arguments that make them TRUE)',
    ...operatorValues(view).map(([name, value]) => `    ${name}: ${value}`),
  ].join('\n');
}

function viewJson(view: StateView): object {
  return {
    state: view.numbers[view.state],
    initial: view.exported.graph.initial.includes(view.state),
    variables: stateJson(stateValues(view.exported.graph, view.state)),
    out: outgoingEdges(view),
    in: incomingEdges(view),
    derived: Object.fromEntries(operatorValues(view)),
  };
}
