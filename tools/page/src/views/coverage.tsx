import { uncheckedLines } from '@synod/checklist/internal';
import type { CoverageCount, CoverageReport, CoveredTrace } from '@synod/conformance/internal';
import { filesText } from '@synod/conformance/text/internal';
import { thousands } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { Panel, ViewHeader } from '../components/common.js';
import { Warnings } from '../components/verdict.js';
import { verdictLabel } from '../describe/trace.js';

/** Limits the rows of the trace table, to keep the page usable. */
const maxTraceRows = 1000;

interface CoverageProps {
  readonly coverage: CoverageReport;
  /** Opens a behaviour in the specification view. Undefined if the page lacks the model. */
  readonly openBehaviour: ((behaviour: readonly string[]) => void) | undefined;
}

/** Shows which transitions of a specification a set of traces covers, and the shortest paths to uncovered ones. */
export function CoverageView({ coverage, openBehaviour }: CoverageProps): JSX.Element {
  const {
    spec,
    against: modelName,
    actions,
    steps,
    states,
    byAction,
    byDepth,
    missing,
    traces,
    warnings,
    unchecked = [],
  } = coverage;
  if (coverage.unbounded !== undefined) return <ActionCoverageView coverage={coverage} />;
  return (
    <>
      <ViewHeader
        headline={
          steps.total === 0
            ? `${spec} has no transitions to cover.`
            : `${percentText(steps)}% of the transitions of ${spec} are covered.`
        }
        description={`${thousands(traces.length)} ${traces.length === 1 ? 'trace' : 'traces'}, measured against ${modelName}.`}
      />
      <Warnings warnings={[...warnings, ...uncheckedLines(unchecked)]} />
      <div class="columns">
        <Panel title="Total">
          <CountTable rows={Object.entries({ actions, transitions: steps, states })} />
        </Panel>
        <Panel title="Transitions by action">
          <CountTable
            rows={byAction.map((row) => [row.action === '' ? '(unnamed)' : row.action, row.steps])}
          />
        </Panel>
        <Panel title="States by depth" aside="distance from an initial state">
          <CountTable rows={byDepth.map((row) => [String(row.depth), row.states])} />
        </Panel>
        <Panel title="Transitions by source depth">
          <CountTable rows={byDepth.map((row) => [String(row.depth), row.steps])} />
        </Panel>
      </div>
      <Panel title="Shortest paths to uncovered transitions" aside="one per action">
        {steps.total > 0 && steps.taken === steps.total && <p>Every transition is covered.</p>}
        <ul class="behaviours">
          {missing.map(({ behaviour, perhaps: possiblyCovered }) => (
            <li key={behaviour.join()}>
              {behaviour.map((label, index) => (
                <code key={index}>{label}</code>
              ))}
              {possiblyCovered && <span class="muted small">possibly covered</span>}
              {openBehaviour && (
                <button type="button" class="link" onClick={() => openBehaviour(behaviour)}>
                  Step through
                </button>
              )}
            </li>
          ))}
        </ul>
      </Panel>
      <TraceTable traces={traces} />
    </>
  );
}

/** The coverage of a model without a complete state graph, for which only actions are measured. */
function ActionCoverageView({ coverage }: Pick<CoverageProps, 'coverage'>): JSX.Element {
  const { spec, against: modelName, actions, byAction, sets, traces, warnings, unchecked = [] } = coverage;
  const rows = byAction.map(({ action, taken }): [string, CoverageCount] => [
    action,
    { total: 1, taken: Number(taken), perhaps: Number(sets.actionsPerhaps.includes(action)) },
  ]);
  return (
    <>
      <ViewHeader
        headline={`${percentText(actions)}% of the actions of ${spec} are covered.`}
        description={`${thousands(traces.length)} ${traces.length === 1 ? 'trace' : 'traces'}, measured against ${modelName}.`}
      />
      <Warnings warnings={[...warnings, ...uncheckedLines(unchecked)]} />
      <Panel title="Actions">
        <CountTable rows={rows} />
      </Panel>
      <TraceTable traces={traces} />
    </>
  );
}

function TraceTable({ traces }: { traces: readonly CoveredTrace[] }): JSX.Element {
  return (
    <Panel title="Coverage by trace" aside="new: transitions that no earlier trace definitely covered">
      <div class="scroll" tabIndex={0}>
        <table>
          <thead>
            <tr>
              {['trace', 'verdict', 'events', 'transitions', 'new'].map((name) => (
                <th scope="col" key={name}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {traces.slice(0, maxTraceRows).map((trace, index) => {
              const isCounted = trace.verdict === 'conforms';
              return (
                <tr key={index}>
                  <th scope="row">{filesText(trace)}</th>
                  <td class={trace.verdict === 'diverges' ? 'violation' : ''}>
                    {verdictLabel(trace.verdict)}
                    {trace.reason !== undefined && `: ${trace.reason}`}
                    {isCounted && !trace.exact && ', not all interleavings explored'}
                  </td>
                  <td>{thousands(trace.events)}</td>
                  <td>{isCounted ? thousands(trace.steps) : '–'}</td>
                  <td>{isCounted ? thousands(trace.fresh) : '–'}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      {traces.length > maxTraceRows && (
        <p class="muted">and {thousands(traces.length - maxTraceRows)} more; use --json for the full list</p>
      )}
    </Panel>
  );
}

/** Rounds down, so that 100 means full coverage. */
function percentText({ taken: covered, total }: CoverageCount): string {
  const tenths = Math.floor((covered * 1000) / Math.max(1, total));
  return tenths === 0 && covered > 0 ? '<0.1' : (tenths / 10).toFixed(1);
}

/** Draws one stacked bar per row: the covered fraction, followed by the possibly covered fraction. */
function CountTable({
  rows,
}: {
  rows: readonly (readonly [name: string, count: CoverageCount])[];
}): JSX.Element {
  return (
    <table class="counts">
      <tbody>
        {rows.map(([name, count]) => {
          const { taken: covered, perhaps: possiblyCovered, total } = count;
          const width = (part: number): string => `width: ${total === 0 ? 0 : (part * 100) / total}%`;
          return (
            <tr key={name} class={covered + possiblyCovered === 0 && total > 0 ? 'violation' : ''}>
              <th scope="row">{name}</th>
              <td>
                <span
                  class="coverage-bar"
                  role="img"
                  aria-label={`${thousands(covered)} of ${thousands(total)} covered, ${thousands(possiblyCovered)} possibly covered`}
                >
                  <i style={width(covered)} />
                  <i class="possibly-covered" style={width(possiblyCovered)} />
                </span>
              </td>
              <td>{total === 0 ? '–' : `${percentText(count)}%`}</td>
              <td>
                {thousands(covered)} of {thousands(total)}
                {possiblyCovered > 0 && `, ${thousands(possiblyCovered)} possibly covered`}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
