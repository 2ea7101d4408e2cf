export { storageText } from './storage/recovery.js';
export { runStorageTests } from './storage/run.js';
export { runDeploymentTest } from './suites/deployments.js';
export { runLifecycleTest } from './suites/lifecycle.js';
export { runServicesTest } from './suites/services.js';
export { runSoakTest } from './suites/soak.js';
