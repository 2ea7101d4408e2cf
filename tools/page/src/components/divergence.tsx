import type {
  DivergenceReport,
  EventReport,
  MismatchReport,
  PrefixReport,
  TraceReport,
} from '@synod/conformance/internal';
import {
  firstMismatch,
  placeText as locationText,
  mismatchLabels,
  cutText as prefixSummary,
  shrunkTitle,
  suggestionText,
  traceText,
} from '@synod/conformance/text/internal';
import { thousands } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { ConditionLine, Panel } from './common.js';
import { CausalNote } from './failure.js';
import { lineText, type RunRow } from './run-list.js';

interface DivergenceProps {
  readonly report: TraceReport;
  readonly divergence: DivergenceReport;
  /** The steps of the trace, as the page lists them. */
  readonly rows: readonly RunRow[];
  /** The index in `rows` of the earlier Paxos promise (phase 1b) that the diverging step breaks. */
  readonly promiseRow: number | undefined;
  /** The indexes in `rows` of the steps that last changed a value that the diverging step depends on. */
  readonly causes: readonly number[];
  readonly goTo: (position: number) => void;
}

/** Helps the user diagnose the first step that the specification does not allow. */
export function DivergencePanels({
  report,
  divergence,
  rows,
  promiseRow,
  causes,
  goTo,
}: DivergenceProps): JSX.Element {
  const { first, suggestions = [], rule } = divergence;
  return (
    <div class="next-column">
      <RulePanel divergence={divergence} />
      <Panel title="What to check">
        <ol class="todo">
          {rule?.evidence.map(({ file, line, note }, index) => (
            <li key={`evidence ${index}`}>
              <code>
                {file}:{line}
              </code>
              : {note}
            </li>
          ))}
          {promiseRow !== undefined && (
            <li>
              <button type="button" class="link" onClick={() => goTo(promiseRow + 1)}>
                {lineText(rows[promiseRow], 'Line')}
              </button>
              , where {rows[promiseRow]?.description}. Did the implementation persist this promise? It must be
              durable before the reply is sent, or it is lost on restart.
            </li>
          )}
          {promiseRow === undefined &&
            rule === undefined &&
            causes.map((rowIndex) => (
              <li key={rowIndex}>
                <button type="button" class="link" onClick={() => goTo(rowIndex + 1)}>
                  {lineText(rows[rowIndex], 'Line')}
                </button>{' '}
                is the last step that changed a value that this step depends on: {rows[rowIndex]?.description}
                .
              </li>
            ))}
          <li>
            {first.line !== undefined ? `The event on line ${first.line}:` : 'As a trace event:'}
            <code class="raw">{rawEventText(first)}</code>
          </li>
          {rule?.loggingHint !== undefined && <li>Usual logging mistakes: {rule.loggingHint}</li>}
          {divergence.hint !== undefined && <li>Hint: {divergence.hint}.</li>}
          {divergence.deviation !== undefined && <li>This may be safe: {divergence.deviation}.</li>}
          {suggestions.map((suggestion, index) => (
            <li key={index}>Is an event missing? {suggestionText(suggestion, divergence, report.events)}.</li>
          ))}
        </ol>
      </Panel>
      <EnabledPanel divergence={divergence} />
      <DivergenceDetails report={report} />
    </div>
  );
}

function EnabledPanel({
  divergence: { first, prefixes },
}: {
  divergence: DivergenceReport;
}): JSX.Element | null {
  const enabled = prefixes[0]?.enabled?.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  if (enabled === undefined) return null;
  return (
    <Panel title={`Enabled instead of ${first.line === undefined ? 'this step' : `line ${first.line}`}`}>
      <ul class="labels">
        {enabled.map((label) => (
          <li key={label}>
            <code>{label}</code>
          </li>
        ))}
      </ul>
      {enabled.length === 0 && <p class="muted">No action is enabled.</p>}
    </Panel>
  );
}

/** The violated rule of a kit, and whether safety was lost. */
function RulePanel({ divergence }: { divergence: DivergenceReport }): JSX.Element | null {
  if (divergence.rule === undefined) return null;
  const { name, requirement, safety } = divergence.rule;
  const property = safety?.property ?? 'safety';
  return (
    <Panel title="Violated rule">
      <p class="violation">{firstMismatch(divergence)?.mismatch.message}</p>
      <CausalNote event={divergence.first} causal={divergence.causal} />
      <p>
        <b>{name}:</b> {requirement}
      </p>
      {safety !== undefined && (
        <p>
          <b>
            {safety.lost
              ? `${property.replace(/^./, (first) => first.toUpperCase())} was lost:`
              : `No loss of ${property} found:`}
          </b>{' '}
          {safety.reason}
        </p>
      )}
    </Panel>
  );
}

/** The event's fields, as they were recorded. */
function rawEventText({ action, params, step, state, derived }: EventReport): string {
  return JSON.stringify({ action, params, step, state, derived });
}

/** The full divergence report, in a collapsed section. */
function DivergenceDetails({ report }: { report: TraceReport }): JSX.Element | null {
  const { divergence, events } = report;
  if (divergence === undefined) return null;
  const { prefixes, prefixCount, shrunk, bound: boundNote } = divergence;
  return (
    <details class="panel">
      <summary>Full divergence report</summary>
      {boundNote !== undefined && <p>{boundNote}</p>}
      {prefixes.map((prefix, index) => (
        <PrefixDetails key={index} {...{ divergence, prefix }} isOpen={index === 0} />
      ))}
      {prefixCount > prefixes.length && (
        <p class="muted">and {thousands(prefixCount - prefixes.length)} more matching prefixes</p>
      )}
      {shrunk !== undefined && (
        <details>
          <summary>{shrunkTitle(shrunk, events)}</summary>
          <pre>{shrunk.lines.join('\n')}</pre>
        </details>
      )}
    </details>
  );
}

interface PrefixProps {
  readonly divergence: DivergenceReport;
  readonly prefix: PrefixReport;
  readonly isOpen: boolean;
}

/** Shows a longest matching prefix of the trace, and why no event can extend it. */
function PrefixDetails({ divergence, prefix, isOpen }: PrefixProps): JSX.Element {
  const { next, stateCount } = prefix;
  return (
    <details open={isOpen}>
      <summary>{prefixSummary(divergence, prefix)}</summary>
      {next.map((mismatch, index) => (
        <MismatchDetails key={index} mismatch={mismatch} />
      ))}
      {stateCount > 1 && (
        <p class="muted small">{thousands(stateCount)} states match this prefix; one of them is shown.</p>
      )}
    </details>
  );
}

function MismatchDetails({ mismatch }: { mismatch: MismatchReport }): JSX.Element {
  const { event, kind, message, conjuncts, nearest, possible: enabledLabels } = mismatch;
  return (
    <div class="mismatch">
      <p>
        <b>{mismatchLabels[kind]}</b> {kind !== 'init' && <code>{event.text}</code>}{' '}
        <span class="muted">{locationText(event)}</span>
      </p>
      <p>{message}</p>
      {conjuncts.map((condition, index) => (
        <ConditionLine key={index} condition={condition} />
      ))}
      {nearest !== undefined && (
        <div class="scroll">
          <table>
            <caption>
              {nearest.label === undefined
                ? 'Closest allowed state'
                : `Closest enabled step: ${nearest.label}`}
            </caption>
            <thead>
              <tr>
                <th scope="col">variable</th>
                <th scope="col">trace</th>
                <th scope="col">specification</th>
              </tr>
            </thead>
            <tbody>
              {nearest.differences.map(({ path, trace, specification }) => (
                <tr key={path}>
                  <th scope="row">{path}</th>
                  <td class="violation">{traceText(trace)}</td>
                  <td>{specification ?? '(absent)'}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {enabledLabels.length > 0 && <p class="muted small">Enabled: {enabledLabels.join(', ')}</p>}
    </div>
  );
}
