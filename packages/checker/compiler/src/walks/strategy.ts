import type { SearchFailure } from '../search/failure.js';
import { drawCount } from '../values/random.js';
import { ActionSampler } from './action-sampler.js';
import { Guide } from './guide.js';
import type { Stepper } from './stepper.js';

/**
 * Each kind of walk finds bugs that the others miss, so each gets a share of the work.
 *
 * - `sampled` starts in an initial state, and evaluates one random action per step.
 * - `restarted` does so for a few steps from a state with a rare value.
 * - `uniform` checks every successor, like the walks of a simulation without a duration.
 */
const shares = { sampled: 0.15, restarted: 0.75, uniform: 0.1 };
type Kind = keyof typeof shares;

/** No one length suits all models, so each restart draws its own. */
const restartSteps = [5, 10, 20, 40];
const maxWeightSpan = 8;
/** A guide that outgrows one of these limits starts afresh. */
const maxSavedStates = 50_000;
const maxLiveBytes = 32 * 2 ** 20;

/** Decides how each walk of a timed simulation goes. It counts evaluations and reads no clock, so a seed repeats it. */
export class Strategy {
  guide: Guide | undefined;
  readonly #sampler: ActionSampler;
  readonly #random: () => number;
  readonly #work: Record<Kind, number>;
  #kind: Kind = 'sampled';
  #walkWork = 0;
  #totalWork = 0;
  #isGuideTooLarge = false;

  constructor(stepper: Stepper, random: () => number, isGuided: boolean) {
    this.guide = isGuided ? new Guide(stepper.engine.width) : undefined;
    this.#sampler = new ActionSampler(stepper, random);
    this.#random = random;
    this.#work = { sampled: 0, restarted: isGuided ? 0 : Number.POSITIVE_INFINITY, uniform: 0 };
  }

  /** The work of all steps so far, in the unit of `Stepper.work`. */
  get work(): number {
    return this.#totalWork + this.#walkWork;
  }

  /** @returns the behaviour that the next walk continues, if any, and the length at which it stops */
  nextWalk({ engine }: Stepper): { readonly prefix: Int32Array[]; readonly end: number } {
    this.#work[this.#kind] += 1 + this.#walkWork;
    this.#totalWork += this.#walkWork;
    this.#walkWork = 0;
    const used = (kind: Kind): number => this.#work[kind] / shares[kind];
    for (const kind of Object.keys(shares) as Kind[]) if (used(kind) < used(this.#kind)) this.#kind = kind;
    if (this.guide !== undefined) {
      if (this.#isGuideTooLarge || this.guide.size > maxSavedStates) this.guide = new Guide(engine.width);
      this.#isGuideTooLarge = false;
    }
    this.#sampler.drawWeights(this.guide === undefined ? 0 : maxWeightSpan * this.#random());
    const prefix = (this.#kind === 'restarted' && this.guide?.restart(this.#random)) || [];
    if (prefix.length === 0) return { prefix, end: Number.POSITIVE_INFINITY };
    const steps = restartSteps[Math.floor(this.#random() * restartSteps.length)] as number;
    return { prefix, end: prefix.length + steps };
  }

  step(stepper: Stepper, from: Int32Array): SearchFailure | undefined {
    // In a slow model, one uniform walk could take the whole run, so it takes cheap steps once it has had its share.
    const isUniform = this.#kind === 'uniform' && this.#walkWork <= shares.uniform * this.#totalWork;
    const before = stepper.work + drawCount;
    const failure = isUniform ? stepper.step(from) : this.#sampler.step(stepper, from);
    this.#walkWork += stepper.work + drawCount - before;
    return failure;
  }

  afterRenewal(liveBytes: number): void {
    this.guide?.reindex();
    this.#isGuideTooLarge = liveBytes > maxLiveBytes;
  }
}
