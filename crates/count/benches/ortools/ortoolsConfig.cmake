# pabumeasures links OR-tools for C++. Some builds of it have CMake files that name missing parts, so this file finds it below CMAKE_PREFIX_PATH.
find_path(ORTOOLS_HEADERS ortools/linear_solver/linear_solver.h REQUIRED)
find_library(ORTOOLS_LIBRARY ortools REQUIRED)
get_filename_component(ORTOOLS_FOLDER "${ORTOOLS_LIBRARY}" DIRECTORY)
# Its headers call these libraries directly.
file(GLOB ORTOOLS_NEEDS "${ORTOOLS_FOLDER}/libabsl_*.so" "${ORTOOLS_FOLDER}/libprotobuf.so")
list(FILTER ORTOOLS_NEEDS EXCLUDE REGEX "test|mock")
add_library(ortools::ortools INTERFACE IMPORTED)
target_include_directories(ortools::ortools INTERFACE "${ORTOOLS_HEADERS}")
target_link_libraries(ortools::ortools INTERFACE "${ORTOOLS_LIBRARY}" ${ORTOOLS_NEEDS})
