import {
  type Allowance,
  type Check,
  Checklist,
  doubts,
  isAllowance,
  type Remark,
} from '@synod/checklist/internal';
import { type Config, InputError } from '@synod/tla';
import { type ConfigSection, sectionEntries, sectionKeyword } from '@synod/tla/internal';
import type { Modules } from '../resolve/load-modules.js';
import { findIgnoredInput } from './ignored-input.js';
import { listTranslations } from './translation.js';

/** The sections whose entries are checks. */
const checkKinds = {
  invariants: 'invariant',
  properties: 'property',
  postconditions: 'postcondition',
  checkDeadlock: 'deadlock',
} as const;

/** Lists the section's entries as not checked. `reason` replaces the remark's default explanation. */
interface Unlisted {
  readonly remark: Remark;
  readonly reason?: string;
}

/**
 * What a front end does with each section of a cfg file. The type is total, so a new section does not compile until
 * every front end has decided.
 *
 * - `check`: each entry is listed as undecided, and the front end must decide it.
 * - `apply`: the section defines the model or shapes the search, and the front end honours it.
 * - `ignore`: the section asks for no check, and cannot change this front end's verdict.
 * - `reject`: the front end cannot honour it, so it is an error.
 */
export type Policy = {
  readonly [Section in ConfigSection]:
    | (Section extends keyof typeof checkKinds | 'possible' ? 'check' : 'apply')
    | 'reject'
    | 'ignore'
    | Unlisted;
};

/** The parts of a model that determine its checks. */
export interface ModelChecks {
  readonly modules: Modules;
  /** The root module. Without it, the input that TLC ignores is not listed: a proof does not rest on the cfg file. */
  readonly root?: string | undefined;
  /** The cfg file as the user wrote it, including the checks that options disable. */
  readonly config: Config | undefined;
  /** Every ASSUME. No policy can skip one. */
  readonly assumptions: readonly { readonly name: string }[];
}

/** @throws InputError `directive` if the cfg file allows something that is no doubt */
export function allowancesIn(config: Config | undefined): readonly Allowance[] {
  return (config?.allow ?? []).map(({ value, place }) => {
    if (isAllowance(value)) return value;
    const message = `Cannot allow "${value}". The doubts are ${Object.keys(doubts).toSorted().join(', ')}.`;
    throw new InputError('directive', message, place);
  });
}

/**
 * Lists the checks of a model: its ASSUMEs, its PlusCal translations and the entries of its cfg file. The caller adds
 * those of its own job.
 *
 * @throws InputError if the cfg file has a section that the policy rejects. The code is its keyword in lower case.
 */
export function checklistFor({ modules, root, config, assumptions }: ModelChecks, policy: Policy): Checklist {
  const checklist = new Checklist(
    assumptions.map(({ name }) => ({ kind: 'assumption', name })),
    allowancesIn(config),
  );
  listTranslations(checklist, modules);
  if (config === undefined) return checklist;
  if (root !== undefined) checklist.addUnchecked(findIgnoredInput(modules, root, config));
  for (const [name, assignment] of Object.entries(config.overridden ?? {})) {
    checklist.remark(
      { kind: 'cfg', name: `the original value of ${name}` },
      'option',
      `overridden by --constant ${assignment}`,
    );
  }
  for (const section of Object.keys(policy) as ConfigSection[]) {
    const treatment = policy[section];
    if (treatment === 'apply' || treatment === 'ignore') continue;
    const keyword = sectionKeyword(section);
    // The deadlock check is a default of the search. Nobody expects it elsewhere, unless the cfg file asks for it.
    if (section === 'checkDeadlock' && treatment !== 'check' && !config.places.has(keyword)) continue;
    for (const name of sectionEntries(config, section)) {
      if (treatment === 'reject') {
        const message = `${keyword} ${name} is not supported here. Use a cfg file without it.`;
        throw new InputError(keyword.toLowerCase(), message, config.places.get(name));
      }
      const kind = (checkKinds as Partial<Record<ConfigSection, Check['kind']>>)[section];
      const check: Check = kind === undefined ? { kind: 'cfg', name: `${keyword} ${name}` } : { kind, name };
      checklist.add(check);
      if (treatment !== 'check') checklist.remark(check, treatment.remark, treatment.reason);
    }
  }
  return checklist;
}
