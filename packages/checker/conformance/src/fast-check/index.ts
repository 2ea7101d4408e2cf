/**
 * Arbitraries and properties for fast-check that generate behaviours of a specification.
 *
 * @packageDocumentation
 */

export type { Adapter, NativeAdapter, NativeValuesAdapter, StepCall } from '@synod/model-testing/internal';
// Lets a user's declaration files name the types in results through `synod/conformance`. It loads no code.
export type {} from '../index.js';
export * from '../models.js';
// Model-based testing: `driven` is the property that an implementation conforms, and `assertDriven` checks it.
export { type AssertDrivenOptions, assertDriven, type DrivenOptions, driven } from './assert-driven.js';
export { type BehaviourConstraints, behaviours } from './behaviours.js';
export type { ModelBehaviour, ModelStep } from './model-behaviour.js';
