import { GraphBuilder } from '@synod/spec';
import { IntList } from '@synod/spec/internal';
import { type DotSummary, InputError, type Place, readDotValues, type TlaValue } from '@synod/tla';
import type { ExportedGraph, GraphSource } from '../exported-graph.js';
import { createLabelReader, type LabelReader } from './labels.js';

/**
 * Reads the output of TLC's `-dump dot,… FILE`, omitting the states and transitions that a constraint excludes.
 *
 * @returns the graph and its builder, which can look up states by value IDs
 */
export async function readDotGraph(
  source: GraphSource,
): Promise<ExportedGraph & { readonly builder: GraphBuilder }> {
  const { file, counts, variables } = source;
  let lazyBuilder: GraphBuilder | undefined;
  const labels = createLabelReader(source.labels, file);
  const steps = createEdgeBuffer();
  const summary = await readDotValues(
    source.chunks,
    {
      variables(names) {
        lazyBuilder = new GraphBuilder(source.module ?? '', names);
      },
      node(node, values, initial, { place, outside }) {
        if (outside || lazyBuilder === undefined) return;
        const state = addNewState(lazyBuilder, values, place);
        steps.node(node, state);
        if (initial) lazyBuilder.initial(state);
      },
      edge(from, to, text, kind) {
        if (kind === 'step') steps.step(from, labels.intern(text), to);
      },
    },
    { file, variables, counts: counts && { distinct: counts.distinct, generated: counts.generated } },
  );
  const builder = lazyBuilder;
  if (summary.nodes === summary.outside || builder === undefined) {
    throw new InputError('dot-empty', 'A constraint excludes every state of the graph.', { file });
  }
  steps.addTo(builder, labels.addTo(builder));
  const { hasActions, hasParameters } = labels.summary();
  return {
    builder,
    kind: 'dot',
    graph: builder.build(),
    known: {
      initial: true,
      steps: true,
      // TLC builds after 1.7, reported as `head`, include the parameters in action labels.
      parameters: source.labels !== undefined || hasParameters || (hasActions && summary.writer === 'head'),
      values: true,
      complete: counts?.generated !== undefined,
    },
    formals: new Map(),
    behaviours: [],
    warnings: warnings(summary, labels),
  };
}

/** Buffers transitions between DOT nodes until every node has been mapped to a state ID. */
function createEdgeBuffer(): {
  node(node: number, state: number): void;
  step(from: number, label: number, to: number): void;
  addTo(builder: GraphBuilder, labels: readonly number[]): void;
} {
  const states: (number | undefined)[] = [];
  const [froms, labels, tos] = [new IntList(), new IntList(), new IntList()];
  return {
    node(node, state) {
      states[node] = state;
    },
    step(from, label, to) {
      froms.push(from);
      labels.push(label);
      tos.push(to);
    },
    addTo(builder, labelIds) {
      for (let i = 0; i < froms.length; i++) {
        const [from, to] = [states[froms.at(i)], states[tos.at(i)]];
        // Either end may be a state that a constraint excludes.
        if (from === undefined || to === undefined) continue;
        builder.step(from, labelIds[labels.at(i)] as number, to);
      }
    },
  };
}

/** Identifies the warning about a graph that was exported under constraints. */
export const excludedStatesText = 'states that a constraint excludes';

function warnings({ outside, excluded }: DotSummary, labels: LabelReader): string[] {
  const result: string[] = [];
  if (outside > 0 || excluded > 0) {
    result.push(
      `omitted ${outside} ${excludedStatesText}, and ${excluded} transitions that are excluded or lead to an excluded state`,
    );
  }
  const unparsed = labels.unparsed();
  if (unparsed !== undefined) {
    result.push(
      `cannot parse the label ${unparsed} as an action with parameters; treating it as an action name`,
    );
  }
  return result;
}

/**
 * Adds a state from a file that must list each state once.
 *
 * @throws InputError if the state is a duplicate
 */
export function addNewState(builder: GraphBuilder, values: readonly TlaValue[], place: Place): number {
  const before = builder.size;
  const number = builder.state(values);
  if (number === before) return number;
  const message =
    'Two states are indistinguishable, because an ALIAS or a VIEW hides their difference. Export the graph without it.';
  throw new InputError('repeated-state', message, place);
}
