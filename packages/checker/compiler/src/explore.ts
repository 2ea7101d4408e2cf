/** A smaller entry point with only the exports that model checking needs, so that it loads faster. */

export type { ModelPrograms } from './code/load-program.js';
export type { Program } from './code/program-code.js';
export { type CompiledModel, type CompileOptions, compileModel } from './compile.js';
export type { Lowered, Unchecked } from './formula/lower-specification.js';
export { refuseUnavailableFigures } from './formula/search-figures.js';
export type { Module } from './parse/syntax.js';
export { loadModules, type Modules, type ModuleText, type ReadModule } from './resolve/load-modules.js';
export type { Engine } from './run/engine.js';
export type { CheckOptions, Complaint, Reached } from './run/explore/checks.js';
export type * from './run/explore/exploration.js';
export { exploreEngine } from './run/explore/explore-engine.js';
export type { FoundGraph } from './run/explore/found-steps.js';
export { type InTime, inTime, type TimeLimit } from './run/explore/in-time.js';
export { type Simulation, type SimulationOptions, simulateEngine } from './run/explore/simulate.js';
