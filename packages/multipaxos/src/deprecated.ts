// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `BoundaryViolation`. */
  type BoundaryViolation as SeamProblem,
  /** @deprecated Renamed to `findBoundaryViolation`. */
  findBoundaryViolation as seamProblem,
} from './window/configuration-boundary.js';
