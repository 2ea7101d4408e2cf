import { uncheckedLines } from '@synod/checklist/internal';
import type { InstancesReport, TraceReport } from '@synod/conformance/internal';
import { filesText, instancesText, recordsText } from '@synod/conformance/text/internal';
import { counted, thousands } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { BallotDiagram, BallotLegend } from '../components/ballot-diagram.js';
import { ErrorMessage, Panel, Progress, ViewHeader } from '../components/common.js';
import { DivergencePanels } from '../components/divergence.js';
import { CausalNote, FalseConjuncts, ViolationPanels } from '../components/failure.js';
import { InstanceTable } from '../components/instance-table.js';
import { Player } from '../components/player.js';
import type { Fold } from '../components/run-folds.js';
import { lineText, maxUnscrolledRows, RunList, type RunRow, runWidth } from '../components/run-list.js';
import { SlotPanel } from '../components/slot-panel.js';
import { StateTables } from '../components/state-tables.js';
import { Warnings } from '../components/verdict.js';
import {
  causeIndexes,
  type DivergenceExplanation,
  divergenceReads,
  explainDivergence,
  falseConjuncts,
  isViolation,
  paxosRows,
  paxosViewOf,
  stateAfter,
  traceFolds,
  traceRows,
  verdictLabel,
  verdictText,
  violatedInvariant,
  violatingStep,
  withCausality,
} from '../describe/trace.js';
import { diagramExtent, toBallotState } from '../state/ballot-state.js';
import type { ValidatedTrace } from '../types.js';
import type { Task } from '../worker/use-task.js';
import { formatRoute, linkTo as linkToWorkspace } from '../workspace/link.js';
import type { Navigation } from '../workspace/use-address.js';
import {
  changedFiles,
  entryWorkspace,
  hasGivenRun,
  hasRootModule,
  type Library,
  newWorkspace,
  type Workspace,
} from '../workspace/workspace.js';

interface TracesProps {
  readonly library: Library;
  readonly navigation: Navigation;
  readonly validation: Task<ValidatedTrace>;
  /** A report never shows the example unasked, even if it has no trace. */
  readonly isReport: boolean;
}

/** Shows a recorded trace and where it diverges: its first step that the specification does not allow. */
export function TracesView({ library, navigation, validation, isReport }: TracesProps): JSX.Element {
  const { workspace, open, update, linkTo } = navigation;
  const { result, problem, isRunning } = validation;
  const results = library.entries.flatMap((entry) => entry.result ?? []);
  const select = (entry: number): void => open('logs', entryWorkspace(library, entry));
  const isShared = hasGivenRun(workspace) && workspace.find !== true;
  const steps = { path: [], states: undefined, from: undefined, find: false, off: [] };
  const controls: TraceControls = {
    at: isShared ? workspace.at : workspace.event,
    onMove: (at) => update(isShared ? { at } : { event: at }),
    linkTo: hasRootModule(workspace.source)
      ? (fields) => linkTo('specification', { ...steps, ...fields })
      : undefined,
  };
  return (
    <>
      {results.length > 1 && <VerdictTable {...{ results, select }} position={workspace.entry ?? -1} />}
      {result !== undefined && <TraceResult key={workspace.entry} {...{ result, controls }} />}
      {result === undefined && workspace.traces.length === 0 && (
        <NoTrace {...{ library, navigation, isReport }} />
      )}
      {(isRunning || problem !== undefined) && (
        <ViewHeader
          headline={isRunning ? 'Validating…' : 'Cannot validate this trace.'}
          description={workspace.traces.map(({ name }) => name).join(', ')}
        />
      )}
      {isRunning && <Progress>Compiling the specification and matching the events.</Progress>}
      {problem !== undefined && <ErrorMessage problem={problem} />}
    </>
  );
}

/** The example is a trace of Paxos, so it is shown at once only while Paxos is open, unedited. */
function NoTrace({ library, navigation, isReport }: Omit<TracesProps, 'validation'>): JSX.Element {
  const { exampleTrace, exampleResult } = library.bundled;
  const example = useMemo(
    () => newWorkspace(library.bundled.source('MCPaxosTiny'), { traces: [exampleTrace] }),
    [],
  );
  const { source } = navigation.workspace;
  if (isReport || source.root !== example.source.root || changedFiles(source, example.source).length > 0)
    return (
      <ViewHeader headline="No trace is open." description={'Open one, or drop it on this page.'}>
        <button type="button" class="btn" onClick={() => navigation.open('logs', example)}>
          Open an example of Paxos
        </button>
      </ViewHeader>
    );
  const linkTo = (fields: Partial<Workspace>): string =>
    linkToWorkspace('specification', { ...example, ...fields }, library);
  return (
    <>
      <p class="muted">
        This is an example. To validate a trace of your own, open it or drop it on this page.
      </p>
      <TraceResult
        result={exampleResult}
        controls={{ linkTo, at: navigation.workspace.event, onMove: (event) => navigation.update({ event }) }}
      />
    </>
  );
}

/** How a trace shares its position with the specification view. */
interface TraceControls {
  readonly at?: number | undefined;
  readonly onMove?: (position: number) => void;
  /** The link to the trace's run in the specification view. Undefined if the page lacks the specification. */
  readonly linkTo?: ((fields: Partial<Workspace>) => string) | undefined;
}

export function TraceResult({ result, controls }: TraceProps): JSX.Element {
  const { instances } = result.report;
  return instances === undefined ? (
    <TraceView {...{ result, controls }} />
  ) : (
    <PartitionedLogView {...{ result, instances }} />
  );
}

/** Lists all traces with their verdicts. */
function VerdictTable(props: {
  results: readonly ValidatedTrace[];
  position: number;
  select: (position: number) => void;
}): JSX.Element {
  return (
    <table class="verdicts">
      <tbody>
        {props.results.map(({ report }, index) => (
          <tr key={index} aria-current={index === props.position ? 'true' : undefined}>
            <th scope="row">
              <button type="button" onClick={() => props.select(index)}>
                {filesText(report)}
              </button>
            </th>
            <td class={isViolation(report) ? 'violation' : ''}>
              {verdictLabel(report.verdict)}
              {violatedInvariant(report) !== undefined && `: ${verdictText(report)}`}
            </td>
            <td>
              {thousands(report.matched)} of {thousands(report.events)} events match
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Shows the totals of a partitioned log, and one of the instances that its report explains. */
function PartitionedLogView(props: { result: ValidatedTrace; instances: InstancesReport }): JSX.Element {
  const { result, instances } = props;
  const { report } = result;
  const [position, select] = useState(0);
  const instance = result.instances?.[position];
  return (
    <>
      <ViewHeader
        headline={`${instancesText(instances)}.`}
        isViolation={isViolation(report)}
        description={`${report.files.join(', ')}: ${verdictText(report)}`}
      />
      {report.records !== undefined && <p class="muted">{recordsText(report.records)}</p>}
      <Warnings warnings={warningsOf(report)} />
      {instances.diverging === 0 && <ViolationPanels report={report} />}
      {instance !== undefined && (
        <>
          <InstanceTable {...{ instances, position, select }} />
          <TraceView key={position} result={instance} controls={{}} />
        </>
      )}
    </>
  );
}

/** A report's cfg file, its warnings, and what it did not check. The headline already says why the trace itself is undecided. */
function warningsOf({ cfg, warnings, unchecked = [] }: TraceReport): readonly string[] {
  const model = cfg === undefined ? [] : [`cfg file: ${cfg}`];
  return [...model, ...warnings, ...uncheckedLines(unchecked.filter(({ kind }) => kind !== 'trace'))];
}

function omissionsOf(result: ValidatedTrace): readonly string[] {
  const { report, steps, allowed, omittedStates } = result;
  if (omittedStates !== undefined) {
    const kept = steps.filter(({ state }) => state !== undefined).length;
    return [
      `To stay small, this page leaves out ${counted(omittedStates, 'state')}, and keeps those after ${counted(kept, 'step')}.`,
    ];
  }
  if (paxosViewOf(result) === undefined || steps.length === report.events) return [];
  const which = allowed < steps.length ? 'far from the rejected line' : 'at the end of the run';
  return [`The list and the diagrams leave out ${thousands(report.events - steps.length)} events ${which}.`];
}

interface TraceProps {
  readonly result: ValidatedTrace;
  readonly controls: TraceControls;
}

/** A position in a validated trace. */
interface TracePosition extends Pick<TraceControls, 'linkTo'> {
  readonly result: ValidatedTrace;
  readonly position: number;
  readonly explanation: DivergenceExplanation | undefined;
  readonly rows: readonly RunRow[];
  /** The Paxos values that appear in the ballot diagram. */
  readonly values: readonly string[];
  /** The number of ballots. The ballot diagram has a column for each, if they fit. */
  readonly ballots: number;
}

interface Listing extends Omit<TracePosition, 'result' | 'position'> {
  readonly folds: readonly Fold[];
  readonly causes: readonly number[];
  readonly lastLine: number;
  readonly width: number;
}

function listingOf(result: ValidatedTrace): Listing {
  const { report, steps, allowed } = result;
  const { divergence } = report;
  const view = paxosViewOf(result);
  const last = stateAfter(result, allowed);
  const explanation = divergence && explainDivergence(divergence, last && toBallotState(last));
  const rows = withCausality(view ? paxosRows(view, report) : traceRows(result, explanation), result);
  const folds =
    rows.length > maxUnscrolledRows || divergence?.rule !== undefined ? traceFolds(result, rows) : [];
  return {
    explanation,
    rows,
    folds,
    lastLine: steps.reduce((max, { line = 0 }) => Math.max(max, line), 0) || steps.length,
    width: runWidth(rows),
    causes: causeIndexes(result),
    ...diagramExtent(last === undefined ? [] : [last]),
  };
}

function TraceView({ result, controls: { at, onMove, linkTo } }: TraceProps): JSX.Element {
  const { report, start, steps, allowed } = result;
  const { divergence } = report;
  const view = paxosViewOf(result);
  const end = divergence === undefined ? Math.min(steps.length, view ? allowed + 1 : allowed) : allowed + 1;
  const [moved, setMoved] = useState<number>();
  const initial = divergence === undefined ? violatingStep(result) + 1 || end : end;
  const position = Math.max(0, Math.min(at ?? moved ?? initial, end));
  const goTo = (next: number): void => {
    setMoved(next);
    onMove?.(Math.min(next, end));
  };
  const derived = useMemo(() => listingOf(result), [result]);
  const { explanation, rows, folds, causes, values } = derived;
  return (
    <>
      <ViewHeader
        headline={explanation?.text ?? verdictText(report)}
        isViolation={isViolation(report)}
        description={<TraceSummary report={report} consequence={explanation?.consequence} />}
      >
        {start !== undefined && linkTo !== undefined && (
          <a class="btn" href={linkTo({ at: position })}>
            Explore from here
          </a>
        )}
      </ViewHeader>
      {report.records !== undefined && <p class="muted">{recordsText(report.records)}</p>}
      <Warnings warnings={[...warningsOf(report), ...omissionsOf(result)]} />
      <div class={layoutOf(result, derived.width)} style={`--run: ${derived.width}rem`}>
        <Panel title="Trace">
          <Player
            {...{ position, goTo }}
            lastPosition={end}
            label={positionText(rows, position, view?.lastLine ?? derived.lastLine)}
          />
          <RunList {...{ rows, folds, position, values, goTo }} />
          {steps.length > end && (
            <p class="muted small">
              {divergence || view
                ? 'Events after the divergence were not checked.'
                : 'Events after the violation are listed by process.'}
            </p>
          )}
        </Panel>
        <CurrentState {...{ result, position, linkTo }} {...derived} />
        {divergence !== undefined && (
          <DivergencePanels
            {...{ report, divergence, rows, causes }}
            promiseRow={rows[allowed]?.brokenPromiseRow}
            goTo={goTo}
          />
        )}
      </div>
    </>
  );
}

/** A wide list of steps leaves room for only one other column, and a report without states needs no more. */
function layoutOf({ report, start }: ValidatedTrace, widthRem: number): string {
  const columns = report.divergence === undefined ? 'two-columns' : 'three-columns';
  return widthRem > 27 || start === undefined ? `${columns} wide-run` : columns;
}

/** Formats the position in a trace as a line number rather than a step number. */
function positionText(rows: readonly RunRow[], position: number, lastLine: number): string {
  const row = rows[position - 1];
  if (row === undefined) return 'start';
  return row.file === undefined ? `${lineText(row)} of ${lastLine}` : lineText(row);
}

function TraceSummary({
  report,
  consequence,
}: {
  report: TraceReport;
  consequence: string | undefined;
}): JSX.Element {
  const { divergence, files, spec } = report;
  const names = files.join(', ');
  if (divergence === undefined)
    return <>{report.verdict === 'diverges' ? (report.reason ?? names) : names}</>;
  const { file = names, line, index } = divergence.first;
  return (
    <>
      {line === undefined ? `Step ${index + 1}` : `Line ${line}`} of <code>{file}</code> is the first step
      that {spec || 'the specification'} does not allow. {consequence}
    </>
  );
}

/** Shows the state after a step. For the diverging step, shows the state before it and the false conjuncts. */
function CurrentState(props: TracePosition): JSX.Element {
  const { result, position, explanation, rows, values, ballots, linkTo } = props;
  const { report, allowed } = result;
  const { divergence, spec } = report;
  const isAtDivergence = divergence !== undefined && position > allowed;
  const stepCount = Math.min(position, allowed);
  const state = stateAfter(result, stepCount);
  const ballotState = state && toBallotState(state, result.steps.find((step) => step.state === state)?.marks);
  const explainsStep = isAtDivergence && divergence.rule === undefined;
  const conditions = explainsStep ? falseConjuncts(report) : [];
  const action = divergence?.first.action ?? '';
  const line = conditions[0]?.line;
  const view = paxosViewOf(result);
  const title = position === 0 ? 'Before the first line' : `After ${lineText(rows[position - 1])}`;
  return (
    <div class="current">
      <ViolationPanels report={report} />
      {view !== undefined && <SlotPanel {...{ view, position }} />}
      {ballotState !== undefined && (
        <Panel title={isAtDivergence ? 'State at the divergence' : title}>
          <BallotDiagram
            {...{ ballotState, values, ballots }}
            illegalVote={isAtDivergence ? explanation?.illegalVote : undefined}
          />
          <BallotLegend hasChosen={ballotState.chosen !== undefined} />
        </Panel>
      )}
      {explainsStep && (conditions.length > 0 || divergence.causal !== undefined) && (
        <Panel title={conditions.length === 1 ? 'Failed condition' : 'Failed conditions'}>
          <FalseConjuncts conjuncts={conditions} reads={divergenceReads(report)} />
          <CausalNote event={divergence.first} causal={divergence.causal} />
          {spec === 'Paxos' && (
            <a href={linkTo?.({ at: position, action, line }) ?? formatRoute(['code', action, String(line)])}>
              Show this condition in the code
            </a>
          )}
        </Panel>
      )}
      {state === undefined && result.start !== undefined && (
        <Panel title={title}>
          <p class="muted">
            This state was not retained. States are kept only for the last 500 steps and for the steps that
            the divergence depends on, and for fewer if they are large.
          </p>
        </Panel>
      )}
      {state !== undefined && (
        <Panel title="Variables" aside={spec}>
          <StateTables
            state={state}
            before={stepCount < position || stepCount === 0 ? undefined : stateAfter(result, stepCount - 1)}
          />
        </Panel>
      )}
    </div>
  );
}
