/// A service that accepts meeting requests, and runs a saga for each.
@NullMarked
package com.example.myproject.meetings;

import org.jspecify.annotations.NullMarked;
