import type { ModelCatalogue } from '@synod/models/internal';
import { type Deadline, deadlineAt } from '@synod/state-space/internal';
import type {
  ModelValidation,
  PaxosView,
  ReportOptions,
  SearchOptions,
  Trace,
  TraceReport,
} from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { suspicionText } from '@synod/trace-validation/text/internal';
import type { Settings } from './options.js';
import type { ValidateTracesResult } from './result.js';

/** The models that the same command checks, from which a trace gets its own. */
export interface CommandModels {
  readonly models?: readonly {
    readonly module: string;
    readonly cfg: string;
    /** The module and all that it extends, directly or not. */
    readonly extended: readonly string[];
    /** Whether it fits a trace only as its default: it is excluded, or it expects a violation and so allows a bug. */
    readonly fitsOnlyAsDefault: boolean;
  }[];
  /** Where to look for a module that no model fits. */
  readonly moduleDirs?: readonly string[];
}

/** What the command line adds to a validation. None of its functions affects the verdict. */
export interface ValidationHost extends ModelCatalogue, CommandModels {
  /** Called with the trace files, before they are read. */
  readonly beforeReading?: (files: readonly string[]) => void;
  /** Called for each execution that has been read whole. */
  readonly beforeMatching?: () => void;
  /** Receives each report of a built-in engine, with the states behind it. */
  readonly onValidated?: ((report: TraceReport, result: ModelValidation | undefined) => void) | undefined;
  /** Receives the report of a failed pass while the search for another order goes on. By default, it is a warning. */
  readonly onSuspicion?: (failure: TraceReport) => void;
  /** Receives each report of the Paxos kit, with the lines behind it. */
  readonly onPaxosRun?: ((report: TraceReport, view: PaxosView) => void) | undefined;
}

export interface ValidationContext {
  readonly options: Settings;
  readonly search: SearchOptions & { readonly expired: Deadline };
  readonly progress: (status: string) => void;
  readonly host: ValidationHost;
}

/** What an engine is given besides its inputs. */
export interface EngineContext extends ValidationContext {
  /** The files and directories as the user gave them. */
  readonly paths: readonly string[];
  readonly mapping: Mapping | undefined;
  /** Files that are skipped if they turn out not to be traces. */
  readonly ambiguousFiles: ReadonlySet<string>;
  /** Receives the events that the general engine reads, so that nobody else has to read them again. */
  readonly onRead?: (files: readonly string[], part: Pick<Trace, 'header' | 'events'>) => void;
  /** Passes the cases to `validate`, perhaps together with those of other runs, so that they share a JVM. */
  readonly batched: <Case>(
    validate: BatchValidator<Case>,
    cases: readonly Case[],
  ) => Promise<readonly TraceReport[]>;
}

/** Returns one report per case, in the same order. */
export type BatchValidator<Case> = (
  cases: readonly Case[],
  context: ValidationContext,
) => Promise<readonly TraceReport[]>;

/** Connects an engine to the reader of a growing trace. */
export interface Following {
  readonly hooks: { onIdle?: () => void };
  readonly stop: AbortController;
}

export type Findings = Pick<ValidateTracesResult, 'executions' | 'skippedFiles' | 'shard'>;

/** Returns the search limits. The timeout starts now. */
export function searchOptions({
  timeoutMs = Number.POSITIVE_INFINITY,
  maxFrontier,
}: Pick<Settings, 'timeoutMs' | 'maxFrontier'>): ValidationContext['search'] {
  return {
    expired: deadlineAt(performance.now() + timeoutMs),
    ...(maxFrontier === undefined ? {} : { maxFrontier }),
  };
}

/** The time left, for TLC's own limit. */
export function remainingSeconds({ at }: Deadline): number | undefined {
  return Number.isFinite(at) ? Math.max(0, at - performance.now()) / 1000 : undefined;
}

/** Extends the deadline, so that the events read before it can still be validated. */
export function withGrace(search: SearchOptions & { readonly expired: Deadline }): SearchOptions {
  return { ...search, expired: deadlineAt(search.expired.at + 2000) };
}

/**
 * The deadline for the instances that are still open when reading stops. It is not extended if an engine may have been
 * interrupted, which happens 250 ms after the deadline, because that engine must not be used again.
 */
export function finalDeadline(search: ValidationContext['search']): SearchOptions['expired'] {
  return (performance.now() < search.expired.at + 250 ? withGrace(search) : search).expired;
}

export function suspicionListener({
  host,
  options,
}: Pick<ValidationContext, 'host' | 'options'>): (failure: TraceReport) => void {
  return host.onSuspicion ?? ((failure) => options.onWarning?.(suspicionText(failure)));
}

/** Returns the options of `reportTrace`. */
export function reportOptions(
  { invariants, suggestHidden, shrink }: Settings,
  search: SearchOptions,
): ReportOptions {
  return { ...search, invariants, suggestHidden, shrink };
}
