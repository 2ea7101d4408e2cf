// Parts of results, exported only so that a user's declaration files can name them.

export type { Allowance, CheckKind, Unchecked } from '@synod/checklist/internal';
export type { AnyState } from '@synod/model-testing/internal';
export type {
  CoarseLabels,
  NativeEvent,
  NoStepReason,
  OperatorColumn,
  OperatorTable,
  Signature,
} from '@synod/state-space/internal';
export type {
  CompiledResult,
  EvaluatedChecks,
  InstanceCheck,
  InstanceRequest,
  RefinementCheck,
  Verdict,
} from '@synod/tlc-comparison/internal';
export type { ExplainedDivergence } from '@synod/tlc-comparison/text/internal';
export type {
  Binder,
  Check,
  EventKind,
  EventLog,
  EventOrder,
  EventPayload,
  Matcher,
  ModelValidation,
  SearchContext,
} from '@synod/trace-validation/internal';
export type {
  Absent,
  Condition,
  Continuation,
  FieldPath,
  LineFormat,
  LogLayout,
  Reading,
  Regex,
  Rule,
  Template,
  TemplateContext,
  TimeOrder,
  Unreadable,
} from '@synod/trace-validation/schemas/internal';
