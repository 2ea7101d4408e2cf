import { uncheckedLines } from '@synod/checklist/internal';
import type { InstancesReport, TraceReport } from '@synod/conformance/internal';
import { filesText, instancesText, recordsText } from '@synod/conformance/text';
import { thousands } from '@synod/tla';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { BundledContent } from '../bundled-files.js';
import { BallotDiagram, BallotLegend } from '../components/ballot-diagram.js';
import { ErrorMessage, Panel, Progress, Stepper, ViewHeader } from '../components/common.js';
import { DivergencePanels } from '../components/divergence.js';
import { CausalNote, FalseConjuncts, ViolationPanels } from '../components/failure.js';
import { InstanceTable } from '../components/instance-table.js';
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
import { groupFiles } from '../opened-files.js';
import { diagramExtent, toBallotState } from '../state/ballot-state.js';
import type { ModelSource, OpenedFile, Problem, SpecificationViewState, ValidatedTrace } from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';
import type { TraceFile } from '../worker/validate-trace.js';

/** The trace files to validate, or the results of a CLI command that has already validated them. */
export interface TraceSelection {
  readonly files?: readonly OpenedFile[];
  readonly results?: readonly ValidatedTrace[];
}

interface TracesProps {
  readonly bundled: BundledContent;
  readonly selection: TraceSelection;
  /** Opens the specification view, where the user continues from the current step of the trace. */
  readonly openSpecification: (viewState: SpecificationViewState) => void;
}

/**
 * The time limit of the search for missing events that would explain a divergence. The verdict is shown first, because
 * this search can be slow.
 */
const suggestTimeoutMs = 3000;

/** Validates the opened files in the worker, unless a CLI command has already done so. */
function useValidation(
  bundled: BundledContent,
  selection: TraceSelection,
): readonly [readonly ValidatedTrace[] | undefined, Problem | undefined] {
  const worker = useRef(new WorkerClient());
  const [validated, setValidated] = useState<readonly ValidatedTrace[]>();
  const [problem, setProblem] = useState<Problem>();
  useEffect(() => {
    setValidated(undefined);
    setProblem(undefined);
    if (selection.results !== undefined) return undefined;
    const { files = [] } = selection;
    void (async () => {
      const { traces, mapping } = groupFiles(files);
      const source = bundled.sourceForFiles(files);
      const traceFiles = traces.map(
        ({ name, text }): TraceFile => ({ name, bytes: new TextEncoder().encode(text) }),
      );
      const result = await worker.current.call('validate', traceFiles, source, { mapping });
      setValidated([result]);
      if (result.report.divergence === undefined) return;
      const suggested = await worker.current.call('validate', traceFiles, source, {
        mapping,
        suggestTimeoutMs,
      });
      setValidated([withSuggestions(result, suggested)]);
    })().catch((error: unknown) => setProblem(problemOf(error)));
    return () => worker.current.stop();
  }, [selection]);
  return [selection.results ?? validated, problem];
}

function keyOf({ report }: ValidatedTrace, index: number): string {
  return JSON.stringify(report.instances?.reports[index]?.key);
}

/** Copies the suggestions from a second validation, which may have timed out before it reached the divergence. */
function withSuggestions(result: ValidatedTrace, suggested: ValidatedTrace | undefined): ValidatedTrace {
  const { report, instances } = result;
  if (instances !== undefined) {
    const sameInstance = (index: number): ValidatedTrace | undefined =>
      suggested?.instances?.find((_, other) => keyOf(suggested, other) === keyOf(result, index));
    return {
      ...result,
      instances: instances.map((instance, i) => withSuggestions(instance, sameInstance(i))),
    };
  }
  if (report.divergence === undefined) return result;
  const { suggestions = [] } = suggested?.report.divergence ?? {};
  return { ...result, report: { ...report, divergence: { ...report.divergence, suggestions } } };
}

/** Shows recorded traces and where each diverges: its first step that the specification does not allow. */
export function TracesView({ bundled, selection, openSpecification }: TracesProps): JSX.Element {
  const [results, problem] = useValidation(bundled, selection);
  const [selected, select] = useState<number>();
  const { files } = selection;
  if (results === undefined) {
    const headline = problem === undefined ? 'Validating…' : 'Cannot validate this trace.';
    return (
      <>
        <ViewHeader headline={headline} description={files?.map(({ name }) => name).join(', ')} />
        {problem === undefined ? (
          <Progress>Compiling the specification and matching the events.</Progress>
        ) : (
          <ErrorMessage problem={problem} />
        )}
      </>
    );
  }
  const firstFailing = results.findIndex(({ report }) => isViolation(report));
  const firstOpen = results.findIndex(({ report }) => report.verdict !== 'conforms');
  const position = selected ?? (firstFailing >= 0 ? firstFailing : Math.max(firstOpen, 0));
  const result = results[position];
  // A report does not include its specification, so "Explore from here" works only if the model is bundled.
  const source: ModelSource =
    files === undefined ? bundled.source(result?.report.against ?? '') : bundled.sourceForFiles(files);
  return (
    <>
      {results.length > 1 && <VerdictTable {...{ results, position, select }} />}
      {result?.report.instances !== undefined && (
        <PartitionedLogView key={position} result={result} instances={result.report.instances} />
      )}
      {result !== undefined && result.report.instances === undefined && (
        <TraceView
          key={position}
          result={result}
          continueFrom={source.cfg === '' ? undefined : (path) => openSpecification({ source, path })}
        />
      )}
    </>
  );
}

/** A violated invariant counts even if the command did not enforce it. */
function isViolation(report: TraceReport): boolean {
  return report.verdict === 'diverges' || violatedInvariant(report) !== undefined;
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
          <TraceView key={position} result={instance} continueFrom={undefined} />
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
  const { report, steps, allowed } = result;
  if (paxosViewOf(result) === undefined || steps.length === report.events) return [];
  const which = allowed < steps.length ? 'far from the rejected line' : 'at the end of the run';
  return [`The list and the diagrams leave out ${thousands(report.events - steps.length)} events ${which}.`];
}

interface TraceProps {
  readonly result: ValidatedTrace;
  readonly continueFrom: ((path: readonly string[]) => void) | undefined;
}

/** A position in a validated trace. */
interface TracePosition {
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

function TraceView({ result, continueFrom }: TraceProps): JSX.Element {
  const { report, start, steps, allowed } = result;
  const { divergence } = report;
  const view = paxosViewOf(result);
  const end = divergence === undefined ? Math.min(steps.length, view ? allowed + 1 : allowed) : allowed + 1;
  const [position, setPosition] = useState(divergence === undefined ? violatingStep(result) + 1 || end : end);
  const derived = useMemo(() => listingOf(result), [result]);
  const { explanation, rows, folds, causes, values } = derived;
  const path = (): string[] => steps.slice(0, Math.min(position, allowed)).map(({ text }) => text);
  return (
    <>
      <ViewHeader
        headline={explanation?.text ?? verdictText(report)}
        isViolation={isViolation(report)}
        description={<TraceSummary report={report} consequence={explanation?.consequence} />}
      >
        {start !== undefined && continueFrom !== undefined && (
          <button type="button" class="btn" onClick={() => continueFrom(['', ...path()])}>
            Explore from here
          </button>
        )}
      </ViewHeader>
      {report.records !== undefined && <p class="muted">{recordsText(report.records)}</p>}
      <Warnings warnings={[...warningsOf(report), ...omissionsOf(result)]} />
      <div class={layoutOf(result, derived.width)} style={`--run: ${derived.width}rem`}>
        <Panel
          title="Trace"
          aside={
            <Stepper
              position={position}
              lastPosition={end}
              label={positionText(rows, position, view?.lastLine ?? derived.lastLine)}
              goTo={setPosition}
            />
          }
        >
          <RunList {...{ rows, folds, position, values }} goTo={(next) => setPosition(Math.min(next, end))} />
          {steps.length > end && (
            <p class="muted small">
              {divergence || view
                ? 'Events after the divergence were not checked.'
                : 'Events after the violation are listed by process.'}
            </p>
          )}
        </Panel>
        <CurrentState {...{ result, position }} {...derived} />
        {divergence !== undefined && (
          <DivergencePanels
            {...{ report, divergence, rows, causes }}
            loggedLine={result.loggedLine}
            promiseRow={rows[allowed]?.brokenPromiseRow}
            goTo={setPosition}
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
function CurrentState({ result, position, explanation, rows, values, ballots }: TracePosition): JSX.Element {
  const { report, allowed } = result;
  const { divergence, spec } = report;
  const isAtDivergence = divergence !== undefined && position > allowed;
  const stepCount = Math.min(position, allowed);
  const state = stateAfter(result, stepCount);
  const ballotState = state && toBallotState(state, result.steps.find((step) => step.state === state)?.marks);
  const explainsStep = isAtDivergence && divergence.rule === undefined;
  const conditions = explainsStep ? falseConjuncts(report) : [];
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
            <a href={`#code/${divergence.first.action ?? ''}/${conditions[0]?.line ?? ''}`}>
              Show this condition in the code
            </a>
          )}
        </Panel>
      )}
      {state === undefined && result.start !== undefined && (
        <Panel title={title}>
          <p class="muted">
            This state was not retained. States are kept only for the last 500 steps and for the steps that
            the divergence depends on.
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
