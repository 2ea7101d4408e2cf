// Some runs cannot be decided event by event: those with a partial order, and those whose model depends on the trace.
import type { StreamValidator, TraceReport } from '@synod/trace-validation/internal';

const intervalMs = 100;

/** The line of a concurrent event may be written a moment after those that depend on it. */
const settleMs = 500;

/** Reviews take at most one part in this many of the time, however long the run gets. */
const backoff = 5;

interface ReviewListener {
  /** Called if the run has failed, whatever comes next. */
  readonly onFailure: () => void;
  readonly onWarning: (message: string) => void;
}

/** Reviews a followed run from time to time. Returns a function that stops that, and throws any error that it met. */
export function reviewPeriodically(
  validator: StreamValidator,
  { onFailure, onWarning }: ReviewListener,
): () => void {
  let [reviewedEvents, notBefore] = [0, 0];
  let suspect: { readonly problem: string | undefined; since: number } = { problem: undefined, since: 0 };
  let crash: { readonly error: unknown } | undefined;
  const review = (): void => {
    const now = performance.now();
    if (validator.events > reviewedEvents) {
      if (now < notBefore) return;
      reviewedEvents = validator.events;
      const report = validator.review();
      notBefore = now + backoff * (performance.now() - now);
      const problem = report && problemOf(report);
      if (report && isConclusive(report) && (report.verdict === 'diverges' || report.matched < report.events))
        return onFailure();
      if (problem !== suspect.problem) suspect = { problem, since: now };
    }
    if (suspect.problem === undefined || now < suspect.since + settleMs) return;
    suspect.since = Number.POSITIVE_INFINITY;
    onWarning(suspect.problem);
  };
  const timer = setInterval(() => {
    try {
      review();
    } catch (error) {
      crash = { error };
      onFailure();
    }
  }, intervalMs);
  return () => {
    clearInterval(timer);
    if (crash !== undefined) throw crash.error;
  };
}

/** Whether no later line can excuse a failure. */
function isConclusive({ order }: TraceReport): boolean {
  return order === 'total' || order === 'causal';
}

function problemOf(report: TraceReport): string | undefined {
  const { divergence, reason, invariants = [] } = report;
  const { file, line, text, index } = divergence?.first ?? {};
  const [conjunct] =
    divergence?.prefixes.flatMap(({ next }) => next).find(({ event }) => event.index === index)?.conjuncts ??
    [];
  const problem = divergence
    ? `${file}:${line}: the trace diverges at ${text}${conjunct ? ` (false: ${conjunct.text})` : ''}`
    : (reason ?? invariants[0]?.message);
  if (problem === undefined || isConclusive(report)) return problem;
  return `${problem.replace(/\.$/, '')}. Still following, because a later line may be an earlier event; stop to get the verdict`;
}
