import { type RemarkOptions, remarkOptionKinds } from '@synod/checklist/internal';
import { type SpecificationOptions, specificationOptionKinds } from '@synod/compiler/internal';
import type { OptionKinds } from '@synod/options/internal';
import { InputError } from '@synod/tla';
import { checkOptions, checkRequired } from '@synod/tla/internal';
import type { TheoremResult } from './result.js';

/** The options of `prove`. Unknown options are rejected. */
export interface ProveOptions extends RemarkOptions, SpecificationOptions {
  /** Proves these invariants of the specification, in this order, instead of the module's theorems. */
  readonly invariants?: readonly string[] | undefined;
  /** The specification that `invariants` refers to. Default: `Spec`, or else the first definition whose name ends in `Spec`, or else `Init` and `Next`. */
  readonly specification?: string | undefined;
  /** Proves only these theorems. The other theorems are then not available as lemmas. */
  readonly theorems?: readonly string[] | undefined;
  /** Tries to strengthen an invariant that is not inductive. Inference samples the reachable states of the model in the cfg file. */
  readonly infer?: boolean | undefined;
  /** A small model, on which theorems are cross-checked and `infer` samples states. Default: `NAME.cfg` next to `NAME.tla`, if it exists. */
  readonly cfg?: string | URL | undefined;
  /** Directories or jar files to search for modules that are not next to the specification. */
  readonly libraries?: readonly (string | URL)[] | undefined;
  /** How many times all strategies are tried on an obligation, from 1 to 5. Each round quadruples the solver's resource limit. Default: 2. */
  readonly rounds?: number | undefined;
  /** Writes the strategies that succeeded to `NAME.proof.json` next to `NAME.tla`. Later runs try them first. */
  readonly record?: boolean | undefined;
  /** Stops after this time. The remaining theorems are `unknown`. Default: no limit. */
  readonly timeoutMs?: number | undefined;
  /** Stops the solver when aborted. The remaining theorems are `unknown`. */
  readonly signal?: AbortSignal | undefined;
  /** Called before each attempt to prove a goal. */
  readonly onProgress?: ((progress: ProofProgress) => void) | undefined;
  /** Called as soon as a theorem has a result. */
  readonly onResult?: ((result: TheoremResult) => void) | undefined;
}

export interface ProofProgress {
  readonly theorem: string;
  /** The number of goals proved so far, out of `total`, in the current part of the theorem's proof. */
  readonly done: number;
  readonly total: number;
}

const isName = (value: unknown): boolean => typeof value === 'string' && /^\w+(?:!\w+)*$/.test(value);

const optionKinds: OptionKinds<ProveOptions> = {
  invariants: [
    'a non-empty array of definition names',
    (value) => Array.isArray(value) && value.length > 0 && value.every(isName),
  ],
  specification: ['the name of a definition', isName],
  theorems: [
    'a non-empty array of theorem names',
    (value) => Array.isArray(value) && value.length > 0 && value.every((name) => typeof name === 'string'),
  ],
  infer: 'boolean',
  ...specificationOptionKinds,
  ...remarkOptionKinds,
  rounds: ['an integer from 1 to 5', (value) => [1, 2, 3, 4, 5].includes(value as number)],
  record: 'boolean',
  timeoutMs: [
    'a positive number below 2^31',
    (value) => typeof value === 'number' && value > 0 && value < 2 ** 31,
  ],
  signal: 'signal',
  onProgress: 'function',
  onResult: 'function',
};

/** @throws InputError `unknown-option` for an unknown option, `options` for an invalid value or combination */
export function validateOptions(options: ProveOptions): void {
  checkOptions(options, optionKinds, 'prove');
  checkRequired({ options }, { options: 'object' }, 'prove');
  if (options.invariants !== undefined && options.theorems !== undefined)
    throw new InputError('options', 'select either invariants or theorems, not both');
  if (options.specification !== undefined && options.invariants === undefined)
    throw new InputError(
      'options',
      'a specification can be selected only for invariants; a theorem names its own',
    );
}
