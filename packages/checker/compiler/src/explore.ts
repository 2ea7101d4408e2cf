/**
 * Internal API: the part of the compiler that state exploration needs. It loads faster than the whole.
 *
 * @packageDocumentation
 */

export type { Program } from './codegen/program.js';
export { type CompiledModel, type CompileOptions, compileModel } from './compile.js';
export type { Engine } from './engine.js';
export type { Lowered, Unchecked } from './ir/model.js';
export type { ModelPrograms } from './load-program.js';
export { rejectUnavailableStatistics } from './lower/tlc-get.js';
export type { Module } from './parse/syntax.js';
export { loadModules, type Modules, type ReadModule } from './resolve/load-modules.js';
export type { CheckOptions, CheckViolation, GoalReached } from './search/checks.js';
export { withTimeLimit } from './search/deadline.js';
export { exploreEngine } from './search/explore.js';
export type { MemoryLimit } from './search/memory.js';
export { type Simulation, type SimulationOptions, simulateEngine } from './search/simulate.js';
export type { ExploredGraph } from './search/state-graph.js';
export type * from './search/types.js';
