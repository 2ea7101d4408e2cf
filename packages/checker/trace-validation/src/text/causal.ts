import { type Colours, noColours } from '@synod/state-space/text/internal';
import { counted } from '@synod/tla/internal';
import type { Doubt } from '../report/doubts.js';
import type { CausalReport, EventReport, TraceReport } from '../report/report.js';
import { eventText, firstMismatch, headline, placeText } from './headline.js';
import { shorten } from './layout.js';
import { mismatchText } from './mismatch.js';

const readings =
  'Either that is a bug, or the processes also communicate without a clock, as through a shared file. If the clocks cover all communication, set "order": "causal"';

function located(event: EventReport): string {
  return `${eventText(event)} at ${placeText(event)}`;
}

export function orderText({ observer }: Pick<CausalReport, 'observer'>): string {
  if (observer === null) return 'an interleaving that the clocks allow';
  return `the order in which ${shorten(observer, 30)} heard of the events`;
}

/** Says which concurrent event would have allowed a step, if one would. */
function unheardText({ process = '' }: EventReport, { unheard = [] }: CausalReport): string | undefined {
  const last = unheard.at(-1);
  const others = unheard.length > 1 ? ` and ${counted(unheard.length - 1, 'other concurrent event')}` : '';
  return (
    last &&
    `this step is allowed after ${located(last)}${others}, which ${shorten(process, 30)} had not heard of`
  );
}

/** Formats the pass in which an event fails, and what its process had not heard. */
export function causalText(
  event: EventReport | undefined,
  causal: CausalReport | undefined,
  colours: Colours,
): readonly string[] {
  if (event === undefined || causal === undefined) return [];
  const unheard = unheardText(event, causal);
  return [
    ...(unheard === undefined ? [] : [`  ${colours.bold('not heard:')} ${unheard}`]),
    `  checked in ${orderText(causal)}`,
  ];
}

export const untriedPasses: Doubt = {
  name: 'the order of concurrent events',
  waiver: 'order-dependent',
  reason: 'time ran out before the orders in which the processes heard of them were tried',
};

export const untriedOverlaps: Doubt = {
  ...untriedPasses,
  reason:
    'the processes race too often without hearing of each other to try every overlap of two critical sections',
};

export function reorderedFor(checks: readonly string[]): Doubt {
  return {
    ...untriedPasses,
    reason: `an order that the clocks allow violates ${checks.join(' or ')}, but another fits. ${readings}`,
  };
}

type Failure = Pick<TraceReport, 'divergence' | 'invariants' | 'reason'>;

/** The remark of a run that conforms, although one of its passes fails. */
export function orderDependence({ divergence, invariants = [], reason }: Failure): Doubt {
  const {
    names = [],
    explanation,
    message = reason,
  } = invariants.find(({ status }) => status === 'violated') ?? {};
  const event = divergence?.first ?? explanation?.event;
  const causal = divergence?.causal ?? explanation?.causal;
  const waiver = 'order-dependent';
  if (event === undefined || causal === undefined)
    return { ...untriedPasses, reason: `an order that the clocks allow fails (${message}). ${readings}` };
  const failure = divergence === undefined ? `violates ${names.join(' or ')}` : 'is not allowed';
  const finding =
    unheardText(event, causal) ?? `this step ${failure} in ${orderText(causal)}, but another order fits`;
  return { name: `the order of ${located(event)}`, waiver, reason: `${finding}. ${readings}` };
}

/** Summarizes a failed pass in one line, while it is unknown whether another order fits. */
export function suspicionText(failure: TraceReport): string {
  const { divergence, invariants = [], reason } = failure;
  const mismatch = divergence && firstMismatch(divergence)?.mismatch;
  const details = mismatch ? mismatchText({ ...mismatch, reads: [], possible: [] }, noColours).slice(1) : [];
  const parts = [
    headline(failure) ?? reason ?? invariants[0]?.message,
    ...details.map((line) => line.trim().replaceAll(/\n\s*/g, ', ')),
  ];
  return `${parts.join('; ')}. That is in one order that the clocks allow. ${readings}.`;
}
