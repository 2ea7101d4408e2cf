// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `Kill`. */
  type Kill as Catch,
} from './check-model.js';
export {
  /** @deprecated Use `Verdict`. */
  type Verdict as Judgement,
} from './evaluate.js';
export {
  /** @deprecated Use `MutatedModel`. */
  type MutatedModel as DamagedModel,
} from './host.js';
export {
  /** @deprecated Use `PatchLocation`. */
  type PatchLocation as Place,
  /** @deprecated Use `SeededBug`. */
  type SeededBug as Mistake,
  /** @deprecated Use `UndetectableBug`. */
  type UndetectableBug as HiddenMistake,
} from './protocol/bug.js';
export {
  /** @deprecated Use `seededBugs`. */
  seededBugs as mistakes,
  /** @deprecated Use `undetectableBugs`. */
  undetectableBugs as hiddenMistakes,
} from './protocol/catalogue.js';
export {
  /** @deprecated Use `Detection`. */
  type Detection as Found,
  /** @deprecated Use `SimulationResult`. */
  type SimulationResult as Trial,
} from './protocol/simulate.js';
