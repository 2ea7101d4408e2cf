import type {
  CausalReport,
  Conjunct,
  EventReport,
  InvariantReport,
  ReadReport,
  TraceReport,
} from '@synod/conformance/internal';
import { noColours } from '@synod/conformance/text';
import { causalText, lastChangeText, placeText } from '@synod/conformance/text/internal';
import type { JSX } from 'preact';
import { ConditionLine, Panel } from './common.js';

/** Shows the false conjuncts of a rejected step or a violated invariant, and the values that they read. */
export function FalseConjuncts(props: {
  conjuncts: readonly Conjunct[];
  reads: readonly ReadReport[] | undefined;
}): JSX.Element {
  const { conjuncts, reads = [] } = props;
  return (
    <>
      {conjuncts.map((condition, index) => (
        <ConditionLine key={index} condition={condition} showsBindings />
      ))}
      {reads.length > 0 && (
        <ul class="reads" aria-label="Values and their last changes">
          {reads.map((read, index) => (
            <li key={index}>
              <code>
                {read.expression} = {read.value}
              </code>{' '}
              <span class="muted">{lastChangeText(read)}</span>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

/** Says what the process of a failing event had not heard. */
export function CausalNote({
  event,
  causal,
}: {
  event: EventReport | undefined;
  causal: CausalReport | undefined;
}): JSX.Element {
  const lines = causalText(event, causal, noColours);
  return (
    <>
      {lines.map((line) => (
        <p class="culprit" key={line}>
          {line.trim().replace(/^./, (first) => first.toUpperCase())}.
        </p>
      ))}
    </>
  );
}

/** Explains each invariant and property that a trace violates. */
export function ViolationPanels({ report: { invariants = [] } }: { report: TraceReport }): JSX.Element {
  return (
    <>
      {invariants.map((problem, index) => (
        <ViolationPanel key={index} problem={problem} />
      ))}
    </>
  );
}

function ViolationPanel({
  problem: { names, explanation },
}: {
  problem: InvariantReport;
}): JSX.Element | null {
  if (explanation === undefined) return null;
  const { event, hiddenStep, conjuncts, reads, unexplained } = explanation;
  return (
    <Panel title={`Why ${names.join(' or ')} is violated`}>
      {event !== undefined && (
        <p class="culprit">
          Violated by {hiddenStep !== undefined && `the hidden step ${hiddenStep} before `}
          <code>{event.text}</code> at {placeText(event)}.
        </p>
      )}
      {unexplained !== undefined && <p class="culprit muted">False conjunct unknown: {unexplained}.</p>}
      <FalseConjuncts {...{ conjuncts, reads }} />
      <CausalNote event={event} causal={explanation.causal} />
    </Panel>
  );
}
