export const equivalentMutants = {};
