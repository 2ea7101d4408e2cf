// Lists the parts of a specification that its model leaves out.
import { notSwitchedOff, unusedActions } from '@synod/compiler/internal';
import { neverEnabled } from './action-coverage.js';
import { bestEffort } from './best-effort.js';
import { withCause } from './constant-conditions.js';
import { type Doubt, type Job, searchRestrictions } from './job.js';
import type { Search } from './search.js';

export function deadActions(job: Job, search: Search): readonly Doubt[] {
  const { engine, lowered } = job.model;
  const paths = neverEnabled(engine, search);
  if (paths.length === 0) return [];
  const restrictions = searchRestrictions(job);
  const scope = restrictions === undefined ? '' : ` under ${restrictions}`;
  const actions =
    bestEffort(job.deadline)(() => notSwitchedOff(lowered, paths)) ??
    paths.map((path) => ({ path, span: (lowered.next ?? lowered.init).span, misspelling: undefined }));
  return actions.map(({ path, span: { file, line }, misspelling }) => ({
    kind: 'action',
    // Name the enclosing action, because the same definition may also be a mere conjunct of another, which is taken.
    name: path.length === 1 ? `${path[0]}` : `${path.at(-1)} (in ${path.at(-2)})`,
    waiver: 'never-enabled',
    reason: withCause(`it is never enabled${scope} (${file}, line ${line})`, misspelling),
  }));
}

export function actionsOutsideNext({ model, source: { config } }: Job): readonly Doubt[] {
  const replacements = config.substitutions.map(({ operator }) => operator);
  const named = [
    config.next ?? [],
    config.alias ?? [],
    config.actionConstraints,
    config.possible ?? [],
    replacements,
  ].flat();
  return unusedActions(model.lowered, named).map(({ name, body: { span } }) => ({
    kind: 'action',
    name,
    waiver: 'unused-action',
    reason: `the next-state relation does not use it (${span.file}, line ${span.line}); add it there, or delete it`,
  }));
}
