import type { TraceReport } from '@synod/conformance/internal';
import { thousands } from '@synod/tla';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { FaultError, PageWorker } from './ask-worker.js';
import { boardOf, extentOf } from './ballot-board.js';
import { BoardLegend, BoardPicture } from './board-picture.js';
import type { Bundled } from './bundled-files.js';
import { FaultParts } from './divergence-details.js';
import type { GivenBytes } from './log-session.js';
import {
  causesIn,
  falseIn,
  logFolds,
  logRows,
  stateAfter,
  type ToldFault,
  tellFault,
  verdictText,
} from './log-words.js';
import { ConditionLine, FaultText, Head, Part, Stepper } from './page-parts.js';
import type { Fault, GivenFile, JudgedLog, SpecificationPlace } from './page-types.js';
import { longest, RunList, type RunRow } from './run-list.js';
import { StateTables } from './state-tables.js';

/** Logs to be looked at; judged, if a command has done so. */
export interface LogsPlace {
  readonly files?: readonly GivenFile[];
  readonly judged?: readonly JudgedLog[];
}

interface LogsProps {
  readonly bundled: Bundled;
  readonly place: LogsPlace;
  /** Goes on by hand from where a log is. */
  readonly specify: (place: SpecificationPlace) => void;
}

/** Shows what programs have logged, and the first steps that their specifications do not allow. */
export function LogsView({ bundled, place, specify }: LogsProps): JSX.Element {
  const worker = useRef(new PageWorker());
  const [found, setFound] = useState<readonly JudgedLog[]>();
  const [fault, setFault] = useState<Fault>();
  const [chosen, choose] = useState<number>();
  const { files = [] } = place;
  const logs = files.filter(({ name }) => !/\.(?:tla|cfg)$/.test(name));
  useEffect(() => {
    setFound(undefined);
    setFault(undefined);
    choose(undefined);
    if (place.judged !== undefined) return undefined;
    void (async () => {
      const bytes = logs.map(
        ({ name, text }): GivenBytes => ({ name, bytes: new TextEncoder().encode(text) }),
      );
      setFound([await worker.current.ask('judge', bytes, bundled.sourceOf(files))]);
    })().catch((error: unknown) => {
      if (!(error instanceof FaultError)) throw error;
      setFault(error.fault);
    });
    return () => worker.current.stop();
  }, [place]);
  const judged = place.judged ?? found;
  if (judged === undefined) {
    const says = fault === undefined ? 'Reading …' : 'This log could not be read.';
    return (
      <>
        <Head says={says} about={logs.map(({ name }) => name).join(', ')} />
        {fault !== undefined && <FaultText fault={fault} />}
      </>
    );
  }
  const first = judged.findIndex(({ report }) => report.verdict === 'diverges');
  const at = chosen ?? Math.max(first, 0);
  const shown = judged[at];
  return (
    <>
      {judged.length > 1 && <LogTable {...{ judged, at, choose }} />}
      {shown !== undefined && (
        <JudgedLogView
          key={at}
          judged={shown}
          goOn={(path) => specify({ source: bundled.sourceOf(files), path })}
        />
      )}
    </>
  );
}

/** All logs with their verdicts. */
function LogTable(props: {
  judged: readonly JudgedLog[];
  at: number;
  choose: (at: number) => void;
}): JSX.Element {
  return (
    <table class="verdicts">
      <tbody>
        {props.judged.map(({ report: { files, verdict, matched, events } }, index) => (
          <tr key={index} aria-current={index === props.at ? 'true' : undefined}>
            <th scope="row">
              <button type="button" onClick={() => props.choose(index)}>
                {files.join(', ')}
              </button>
            </th>
            <td class={verdict === 'diverges' ? 'wrong' : ''}>{verdict}</td>
            <td>
              {thousands(matched)} of {thousands(events)} events match
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface JudgedProps {
  readonly judged: JudgedLog;
  readonly goOn: (path: readonly string[]) => void;
}

/** A log at one of its moments. */
interface LogMoment {
  readonly judged: JudgedLog;
  readonly at: number;
  readonly told: ToldFault | undefined;
  readonly rows: readonly RunRow[];
  readonly values: readonly string[];
  readonly ballots: number;
}

function JudgedLogView({ judged, goOn }: JudgedProps): JSX.Element {
  const { report, start, steps, allowed } = judged;
  const { divergence, warnings } = report;
  const end = divergence === undefined ? steps.length : allowed + 1;
  const [at, setAt] = useState(end);
  const known = useMemo(() => {
    const last = stateAfter(judged, allowed);
    const told = divergence && tellFault(divergence, last && boardOf(last));
    const rows = logRows(judged, told);
    const folds = rows.length > longest ? logFolds(judged, rows) : [];
    return { told, rows, folds, causes: causesIn(judged), ...extentOf(last === undefined ? [] : [last]) };
  }, [judged]);
  const { told, rows, folds, causes, values } = known;
  const path = (): string[] => steps.slice(0, Math.min(at, allowed)).map(({ text }) => text);
  return (
    <>
      <Head says={told?.says ?? verdictText(report)} about={<AboutLog report={report} harm={told?.harm} />}>
        {start !== undefined && (
          <button type="button" class="do" onClick={() => goOn(['0', ...path()])}>
            Try other steps from here
          </button>
        )}
      </Head>
      {warnings.map((one) => (
        <p class="quiet" key={one}>
          {one}
        </p>
      ))}
      <div class="three">
        <Part title="The log" aside={<Stepper at={at} of={end} says={saysLine(rows, at)} go={setAt} />}>
          <RunList {...{ rows, folds, at, values }} go={(next) => setAt(Math.min(next, end))} />
          {steps.length > end && <p class="quiet small">What comes after it was not looked at.</p>}
        </Part>
        <NowInLog {...{ judged, at }} {...known} />
        {divergence !== undefined && (
          <FaultParts
            {...{ report, divergence, rows, causes }}
            breaker={rows[allowed]?.brokenBy}
            go={setAt}
          />
        )}
      </div>
    </>
  );
}

/** A log is known by its lines, not by its steps. */
function saysLine(rows: readonly RunRow[], at: number): string {
  return at === 0 ? 'before it' : `line ${rows[at - 1]?.number} of ${rows.at(-1)?.number}`;
}

function AboutLog({ report, harm }: { report: TraceReport; harm: string | undefined }): JSX.Element {
  const { divergence, files, spec } = report;
  const names = files.join(', ');
  if (divergence === undefined) return <>{names}</>;
  const { file = names, line, index } = divergence.first;
  return (
    <>
      {line === undefined ? `Step ${index + 1}` : `Line ${line}`} of <code>{file}</code> is the first step
      that {spec || 'the specification'} does not allow. {harm}
    </>
  );
}

/** The state after a step of the log; for the step that is not allowed, the one before it, and why. */
function NowInLog({ judged, at, told, rows, values, ballots }: LogMoment): JSX.Element {
  const { report, allowed } = judged;
  const { divergence, spec } = report;
  const isFault = divergence !== undefined && at > allowed;
  const shown = Math.min(at, allowed);
  const state = stateAfter(judged, shown);
  const board = state && boardOf(state);
  const conditions = isFault ? falseIn(report) : [];
  const when = at === 0 ? 'Before the first line' : `After line ${rows[at - 1]?.number}`;
  return (
    <div class="now">
      {board !== undefined && (
        <Part title={isFault ? 'When it happened' : when}>
          <BoardPicture {...{ board, values, ballots }} tried={isFault ? told?.tried : undefined} />
          <BoardLegend />
        </Part>
      )}
      {conditions.length > 0 && (
        <Part
          title={conditions.length === 1 ? 'The condition that is false' : 'The conditions that are false'}
        >
          {conditions.map((condition, index) => (
            <ConditionLine key={index} condition={condition} />
          ))}
          {spec === 'Paxos' && (
            <a href={`#code/${divergence?.first.action ?? ''}/${conditions[0]?.line ?? ''}`}>
              See this line in the code
            </a>
          )}
        </Part>
      )}
      {state === undefined && judged.start !== undefined && (
        <Part title={when}>
          <p class="quiet">
            This state was not kept. Those of the last 500 steps are, and those that a fault depends on.
          </p>
        </Part>
      )}
      {state !== undefined && (
        <Part title="The same in the specification" aside={spec}>
          <StateTables
            state={state}
            before={shown < at || shown === 0 ? undefined : stateAfter(judged, shown - 1)}
          />
        </Part>
      )}
    </div>
  );
}
