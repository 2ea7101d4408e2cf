// The library imports this native module for its default storage, which the harness does not use.
module.exports = {};
